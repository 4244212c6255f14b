---
minor_changes:
  - experiment - each panel is also written as a PDF of one column's width in ``panels/``, and each caption as text. The latency
    panels show the mean, and a panel without data is no longer drawn.
  - experiment - a run records its peak of NameNodes, and the table of ratios says if λFS never scaled out. The table also counts
    the discarded runs, and says what its confidence interval covers. Captions state the vCPUs of each system's NameNodes, and the
    tiers that shared a host. The CSV files have new columns for these at their end.
bugfixes:
  - experiment - **throughput and all costs per operation change**, also for stored results. Throughput is now the operations of
    all trials divided by their seconds. It was the mean of the trials' rates, which hid stalls.
  - experiment - **mean latency and its ratios change**, also for stored results. λFS's client drops samples of 0 ms, and HopsFS's
    repeats those of earlier trials and of the warm-up. The mean is now client threads divided by throughput; for the Spotify
    workload, it comes from the files that have every sample, and the timeline's cost per use changes with it. **Percentiles are
    empty** for ``write`` and where the samples do not match the operations. New runs of λFS get the dropped samples back.
  - experiment - with ``paper_figure``, the Spotify workload has the paper's bursts in every repetition. Those of ``mixed`` and
    ``faults`` reached 18 times the base rate instead of 7. The next run moves their stored results to ``NAME-earlier``.
    ``operations-paper`` has the paper's 1,024 client threads instead of 1,152, so it is measured again.
  - experiment - **the column of the paper's ratios changes**. It has the ratio of figure 11 at the same number of client threads,
    and is empty where the paper has no such point. It had the same value in every row.
  - experiment - runs with a different NameNode concurrency, OpenWhisk pool, HopsFS heap or other tuning are separate series,
    also among stored results, and a change repeats the runs of its system. They were averaged.
  - benchmark - **CPU use changes**. Every VM is sampled ten times a second, and only samples in the trials count. A tier whose
    samples allow no verdict has no value. Stored results lose the values of trials shorter than 10 s, of λFS's NameNodes, and of
    unsaturated tiers with more than three VMs.
  - benchmark - thrashing is judged by the rate of replaced NameNodes, and includes those that exit in the last seconds. A
    measurement of λFS therefore ends 13 s after its load. Stored runs keep their validity, and captions state their evictions.

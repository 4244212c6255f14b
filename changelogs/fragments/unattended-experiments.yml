---
minor_changes:
  - experiment.yml - continues after a client or HopsFS NameNode was terminated, and after the control node has slept or
    changed its address. The manual has a recipe for a night of experiments.
  - experiment.yml - prints one line for each run, with its throughput, the time left and the cost so far, and writes the
    tables and figures after each point.
  - experiment.yml - the plan states when the deployment stops afterwards and what that costs, and warns if the AWS
    credentials are known to expire before the end.
  - site.yml - prints a changed limit on the NameNodes of a deployment.
bugfixes:
  - experiment.yml - the NameNodes now restart before each operation at each point, and before every run that has no warm-up.
    Before, later runs inherited NameNodes and caches, so the repetitions of ``mixed`` and ``faults`` started from different
    states. Such stored runs are measured again, and their tables stay.
    The included experiments take up to a tenth longer.
  - benchmark.yml - a run is invalid if a HopsFS NameNode cannot be reached after the load.
  - A closed terminal now interrupts a run like Ctrl-C, with the cost report.
  - site.yml, start.yml - no longer claim to continue an unfinished experiment, and print the command that does.

---
# The public names of each released file of module_utils, with the parameters of functions, classes and methods
aws.account: >-
  OFFERS HOME_REGIONS Refusal Account(region, endpoint_url, connection) Account.identify(self) Account.read(self,
  service, operation, key) Account.find(self, service, operation, key) Account.client(self, service)
aws.address_reservations: >-
  EXPLICIT RESOURCE_TYPE Address is_reserved(address, reservations) missing(addresses, reservations)
  reservations_of(client, subnet_id) reserve(client, one, tags) lines(addresses) run(module)
aws.auth: >-
  ADMINISTRATORS KINDS aws_auth_data(data, principals) place_of(arn)
aws.costs: >-
  Resource Resources NETWORK EKS HOURS_OF_A_MONTH CHARGED NODE_TAG NODE_VOLUME FREE_IOPS SERVICES LABELS Charge(tier,
  kind, amount, name) Charge.label aws_costs(resources, region, prices) aws_planned_costs(tiers, region, prices)
  costs_of(charges, region, prices) charges_of(resources) vm_charges(vm, kept) volume_charges(resources, tiers)
  node_charges(group)
aws.deployment_calls: >-
  ENDING_STATES Call(operation, arguments, resources) Phase OPERATIONS EKS_PARTS removal_phases(kind, resources)
  removals(kind, resources) release_holds(addresses) detach_gateways(gateways) disassociate_tables(tables)
  revoke_references(groups) references_to_others(group, key) strip_roles(roles) empty_profiles(profiles) PREPARATIONS
aws.deployment_holders: >-
  Query(kind, filter) INTERFACE_QUERIES GROUP_QUERIES VOLUME_QUERIES QUERIES Holder(kind, resource) Holder.text
  Holder.lasting attached_instance(resource) holds(holder, held)
aws.deployment_kinds: >-
  OWNER_SPEC EKS_SPEC Resource Resources Kind(name, label, service, operation, path, id_key, name_key, state_path, gone,
  filter_parameter, mark) Kind.plural CLUSTER_MARK KINDS KINDS_BY_NAME KIND_NAMES items_of(answer, path) value_at(item,
  path) tags_of(item) to_resource(kind, item) belongs_to(resource, owner) to_resources(kind, items, owner)
  Owner(cluster_name, project, region, eks_cluster) Owner.path Owner.tags_of(self, kind)
aws.deployment_listing: >-
  Clients THREADS connect(module, kinds) owner_of(module) read_pages(client, operation, arguments) list_items(clients,
  kind, filters) list_kind(clients, kind, owner) AskedOnce(client) AskedOnce.can_paginate(self, operation)
  AskedOnce.get_paginator(self, operation) list_resources(clients, kinds, owner)
aws.deployment_plan: >-
  STAGES VERBS Step(stage, kind, resource, goes_with) Step.action Step.as_dict(self) describe(kind, resource)
  taken_along(resources) plan_removal(resources, stages) summarize(steps) count_text(kind, number) lines_of(resources)
  untagged_addresses(resources)
aws.deployment_removal: >-
  BUSY_CODES BUSY_WORDS GONE_CODES UNSETTLED POLL_INTERVAL Removal(clients, owner, wait_timeout, release_timeout)
  Left(kind, resource, reason) Left.as_dict(self) Outcome(final, reason) remove_stages(removal, stages)
  remove_stage(removal, stage) resources_of(steps, kind) remove_kind(removal, kind, resources) settled(removal, kind,
  resources) make_call(removal, kind, call) try_call(removal, kind, call) refused(removal, kind, call, error)
  leaves(owner, holder) find_holders(removal, kind, held) wait_until_gone(removal, kind, ids) teardown(module, owner)
aws.deployment_services: >-
  Item Describe TAGS_AT_ONCE with_tags(item, tags) clusters(client, owner) with_support(client, found) inside(client,
  owner, operation, key, describe) nodegroups(client, owner) addons(client, owner) access_entries(client, owner)
  oidc_providers(client, owner) below_path(client, owner, kind) roles(client, owner) load_balancers(client, owner)
  log_groups(client, owner) subnet_reservations(client, owner) chunks(items, size) LISTERS is_foreign(client, owner)
aws.host_keys: >-
  TAG keys_in_tags(instances) console_output(client, instance) learn(client, instances, timeout) write(module, path,
  text) run(module) tagged_keys(clients, owner)
aws.instance_plan: >-
  Instance Tier LIVE_STATES DATA_DEVICE quorum(count) root_volume(image, size) subnet_of(address, subnets)
  tier_instances(tier, instances) volume(device, size) performance(tier, kind) wanted_instance(tier, index, subnets)
  shrink_refusal(tier, present, leaving) shrink_problem(tier, present, leaving, confirmed) moved_addresses(tier, found)
  unreserved(tier, subnets, reservations) instance_plan(tiers, instances, subnets, confirmed, reservations)
aws.kept_answers: >-
  KEPT_SECONDS recall(path, region, now, key) keep(module, path, kept)
aws.oidc_provider: >-
  Params without_scheme(url) provider_arns(client) describe_provider(client, arn) made_provider(arn, params)
  find_provider(client, url) list_providers(client, params) settings_of(found) wanted_settings(params, before)
  creation(params) changes(found, params) ensure_provider(client, params, check_mode)
aws.preflight: >-
  Answer CREDENTIALS_ADVICE STANDARD_FAMILIES STANDARD_VCPU_QUOTA ELASTIC_IP_QUOTA EKS_TAG FAMILY SCALING_SETTINGS
  OTHER_FAMILIES UBUNTU ZONES_WITHOUT_EKS UBUNTU_NAME Tier(name, count, instance_type, image_id, memory_mib, managed,
  published_image_id) Tier.named_images Tier.image_setting Image(id, name, root_device_name, architecture,
  root_volume_gib) unknown_region_problem(region, known, botocore_version) disabled_region_problem(region, regions)
  choose_zones(wanted, zones, count, with_eks, offered) subnets_without_eks_problem(subnets) image_of(answer)
  newest_ubuntu(images, architecture, release) architectures_of(types) choose_images(tiers, images, ubuntu,
  architectures, release, in_use) withdrawn_images_warning(tiers, images, release) zones_by_type(tiers, offerings)
  instance_type_problems(tiers, types, offerings, zones) memory_problems(tiers, types) standard_vcpus_asked(tiers,
  types) standard_vcpus_running(instances, cluster_name, eks_cluster) vcpu_problem(quota, running, asked, region)
  elastic_ip_problem(quota, addresses, cluster_name, asked, region) paid_instance_types(tiers, types)
  free_plan_problem(plan, tiers, paid_types) key_pair_problem(name, public_key, key_pairs) has_cluster_tag(resource,
  cluster_name)
aws.preflight_api: >-
  UBUNTU_OWNERS Wanted(cluster_name, tiers, zones, zone_count, ubuntu_release, key_name, public_key, elastic_ips,
  eks_cluster, eks_version, eks_authentication_mode, policy, project, eks_public_cidrs) Report(problems, warnings,
  account_id, zones, images, instance_types, resources, grows) Report.add(self, problem) Report.warn(self, warning)
  Report.note(self, wanted, kind, items) examine(account, wanted, offers) HOME_REGIONS Account Refusal
aws.prices: >-
  Prices PRICE_FILE ENDPOINT_REGION THREADS PARTS_OF_LARGE MULTIPLE Question(kind, name, service, attributes, usage)
  instance_question(instance_type) volume_question(volume_type) OTHER_QUESTIONS shipped_prices() price_of(prices, kind,
  name) is_answered(question, prices) asked_prices(client, region, questions) ask(client, question, region)
  on_demand_prices(product)
aws.rights: >-
  Answer EKS_SERVICES SERVICES ANY_RESOURCE REMOVING Simulation(resource, actions, context) request(principal)
  are_allowed(questions, results) simulations(policy, account, region, with_eks) missing_rights(results)
  rights_problem(principal, denied) rights_warning(principal, denied, unsure)
aws.roles: >-
  describe_role(client, name) list_roles(client, params) roles_info(client, params)
aws.server_certificate: >-
  Params DIGEST_LENGTH certificate_name(prefix, body) certificates(client, path, prefix) read_file(path)
  ensure_certificate(client, params, check_mode)
aws.subnet_plan: >-
  ROLE_TAGS wanted_subnets(cidrs, zones, cluster, tags) is_as_wanted(wanted, subnet) subnet_plan(cidrs, found, zones,
  cluster, tags)
awx.survey: >-
  awx_survey(names, options, required)
benchmark.config: >-
  Settings LAMBDAFS HOPSFS SYSTEMS DISTRIBUTIONS OPERATIONS NUMBERS PARETO DISTRIBUTION benchmark_config(facts)
  benchmark_workload(settings) workload_problems(settings) share_problems(shares)
benchmark.logs: >-
  DEFAULT_MAX_FAILED_PERCENT log_files(directory) lines_of(file) measured_trials(directory, warmup_trials)
  check_logs(directory, warmup_trials, max_failed_percent)
benchmark.manifest: >-
  SECRET without_secrets(value) benchmark_manifest(facts, hostvars)
benchmark.output: >-
  HEADINGS LAMBDAFS_COLUMNS LAMBDAFS_PLACES HOPSFS_PLACES Trial(throughput, latency_ms, seconds) read_trials(lines)
  read_trial(fields) read_number(text)
benchmark.plan: >-
  Settings SPREADS Benchmark(number, answers, needs, done, systems) BENCHMARKS LEAST benchmark_plan(name, system,
  settings) benchmark_problems(name, system, settings)
eks.access_check: >-
  PREFIX CLUSTER_HEADER TOKEN_SECONDS TIMEOUT_SECONDS REVIEW_PATH REVIEW make_token(sts, cluster) ask(cluster, token)
  library_problem()
eks.access_entry: >-
  Params TYPES describe_entry(client, cluster, principal, with_policies) list_entries(client, params) address(params)
  policies_of(found) wanted_policies(params) scope(kind, namespaces) creation(params) settings_of(found)
  wanted_settings(params, before) policy_calls(params, before, after) changes(found, params) ensure_entry(client,
  params, check_mode)
eks.addon: >-
  Params describe_addon(client, cluster, name) list_addons(client, params) parsed(text) configuration_of(found)
  configuration_text(params) address(params) conflicts(params) creation(params) settings_of(found)
  wanted_settings(params, before) changes(found, params) ensure_addon(client, params, check_mode)
eks.cluster: >-
  LOG_TYPES AUTHENTICATION_MODES Params describe_cluster(client, name) list_clusters(client, params) endpoint_of(params)
  network_of(params) logging_of(params) logs_of(found) creation(params) settings_of(found) wanted_settings(params,
  before) refusal(params, before, after) minor_of(version) next_minor(version) changes(found, params)
  ensure_cluster(client, params, check_mode) ensure_absent(client, params, check_mode)
eks.common: >-
  Item Read POLL_INTERVAL THREADS ROLE_TIMEOUT ROLE_INTERVAL LISTING_TIMEOUT ROLE_UNKNOWN MISSING VERBATIM TAG_SPEC
  STATE_SPEC wait_spec(seconds) Call(operation, arguments, update) Result(changed, found, before, after)
  Result.as_dict(self, key) Work Listing call(client, operation) answer_or_none(client, operation) read(client,
  operation, key) list_all(client, operation, key) code_of(error) describe_all(describe, wanted) spelled(item)
  tag_calls(arn, found, tags, purge) tag_changes(found, tags, purge) wanted_tags(found, tags, purge)
  without_empty(arguments) health_issues(item) wait_for(what, describe, done, expected, timeout) status_of(item)
  wait_until_active(what, describe, timeout) wait_until_settled(what, describe, timeout) wait_until_gone(what, describe,
  timeout) apply(client, calls, owner, timeout, wait) wait_for_update(client, operation, update, owner, timeout)
  create(client, operation, arguments, describe) answer_or_refusal(client, operation, arguments) delete(client,
  operation) run(service, key, spec, work) run_info(service, key, spec, work) refusal_of(client, operation, arguments)
eks.ensure: >-
  Resource(create_call, delete_call, title, address, owner, describe, settings, wanted, creation, changes, removal)
  ensure(client, resource, params, check_mode)
eks.health: >-
  Answer GROUP_LABEL eks_problems(nodegroups, addons, group_names, addon_names) state_problem(what, name, found)
  node_problems(nodes, nodegroups) is_ready(node)
eks.nodegroup: >-
  Params EFFECTS FIXED DISK_SIZE_TAG describe_nodegroup(client, cluster, name) list_nodegroups(client, params)
  scaling_of(params) taints_of(params) taint_key(taint) remembered(params, tags) desired_size(params, found)
  creation(params) recorded_disk_size(group) settings_of(found) wanted_settings(params, found) refusal(params, before,
  after) label_changes(before, after) taint_changes(before, after) changes(found, params) ensure_nodegroup(client,
  params, check_mode)
eks.preflight: >-
  Answer NO_ACCESS UNSUPPORTED EXTENDED SESSION Access(status, allowed, words) version_problem(version, versions,
  region) version_warning(version, versions) authentication_problem(mode) minor_of(version) principal_of(arn)
  access_problem(cluster, caller, access, entries) access_warning(cluster, access)
eks.rules: >-
  Settings ADDONS LOG_TYPES GROUPS MIN_DISK_GIB MAX_NODES CLUSTER_NAME VERSION PRINCIPAL PATH_PART
  name_problems(settings) choice_problems(settings) endpoint_problems(settings) size_problems(settings)
  eks_problems(settings)
experiment.figure: >-
  HAS_MATPLOTLIB Series Columns SYSTEM_NAMES OPERATION_NAMES COLOURS MARKERS PERCENTILES MEAN PANELS SIZES
  FACTOR_OF_LOGARITHM LOOK figure_problem() images_of(rows) render(build) figure_of(rows) series_name(rows,
  with_experiment) add_heading(figure, handles, rows) style_legend(axes, columns, marker) draw(axes, rows, columns,
  looks, operations, size) finish(axes, values, operations)
experiment.file: >-
  PLATFORMS FORMAT MAX_BYTES ROLE_DEFAULTS NAME NUMBERS KEYS SETTINGS LIMITS COMMON MEASURED TREE FILES MOST_PATHS
  PREPARE ExperimentError(problems) setting_defaults() read_experiment(content, file_name) parsed(content, file_name)
  listed(value) is_number(value, least) form_problems(given) settings_of(name, given) value_problems(definition)
  path_problems(definition)
experiment.plan: >-
  Definition Run RUN_SECONDS GROW_SECONDS SHRINK_SECONDS PATHS run_of(definition, system, benchmark, settings)
  preparations(definition, system) measurements(definition, system, clients) sizes_of(definition)
  all_measurements(definition) plan_of(definition, results) paths_of(definition, system, results) estimate(plan,
  results, present)
experiment.report: >-
  SERVERS Row(experiment, system, operation, clients, namenodes, threads, repetition, trials, throughput_ops_per_s,
  latency_mean_ms, latency_p50_ms, latency_p95_ms, latency_p99_ms, servers_usd_per_hour, usd_per_million_ops, run,
  warmup_trials, successful_ops, failed_ops, live_namenodes, namenode_usd_per_hour, lifetime_usd_per_million_ops,
  use_usd_per_million_ops, caveat, axis, axis_value, killed_namenodes) read_definition(folder) rows_of(definition,
  results, prices) row_of(run, result, prices) hourly_cost(system, manifest, prices) table_of(rows) size_of(rows)
  report_of(folders, prices)
experiment.results: >-
  RUNS DEFINITION BEGIN_FORMAT END_FORMAT NEEDED Result.key Result.outcome Result.warmup_trials
  Result.kills Result.problems Result.seconds key_of(labels) read_results(folder)
  successes(results)
experiment.workload: >-
  Second(second, throughput_ops_per_s, live_namenodes, servers_usd, lifetime_usd, use_usd, killed_namenodes)
  WorkloadRun(row, latencies, timeline) throughput_of(lines) workload_tables(runs)
experiment.workload_figure: >-
  workload_images(runs)
file_system.expected_files: >-
  differs(module, file)
file_system.hadoop_classes: >-
  HOPSFS_CLASS LAMBDAFS_CLASS JARS members_of(jar) classes_of(home) namenode_command(home)
file_system.hadoop_config: >-
  ENCODINGS ConfigError read_config(path, file_format) write_file(module, file) hide_secrets_of(module, files)
  write_config(module, path, file_format) hide_only_secrets(module, properties)
file_system.hadoop_files: >-
  FORMATS HIDDEN UnreadableFile is_secret(name) parse(text, file_format) edit(text, file_format, wanted)
  shown(properties, before) property_line(name, value)
file_system.hadoop_properties: >-
  KINDS ROLES LAMBDAFS_PORT HOPSFS_PORT NDB_CONFIG IMAGE_NDB_CONFIG IMAGE_DAL_JAR WRITE_ONLY_DEPLOYMENTS
  hadoop_properties(facts, kind, role) write_only_deployments(deployments) deployment_properties(deployments)
file_system.hadoop_vm: >-
  METHODS JDK_METHODS TIME_UNITS ShowUnit Wanted(method, preinstalled_home, archive_home, jdk, jdk_preinstalled_home,
  jdk_archive_home, jdk_package) has_hadoop(home) choose_method(wanted) hadoop_home(wanted) find_java(given, on_path)
  packaged_java(package, root) choose_jdk(wanted, found) unlinked(links) outdated(files, sha256)
  missing_packages(packages, listing) may_set_clock(status, container) time_service(show_unit) describe(wanted, links,
  units, show_unit, container)
file_system.hopsfs_basic_test: >-
  SUCCESS ERROR MAIN_CLASS LINES_AROUND CLASS_PATH_TIMEOUT TestFailed Verdict(successes, problem) around(lines,
  position, width) judge(ran) class_path(program, environment) run_module(module)
file_system.hopsfs_client_config: >-
  HDFS_SITE NDB_CONFIG WrongConfig DatabaseConfig(path, connectstring, database, host, port, user, password)
  DatabaseConfig.login(self, ca, timeout) ClientConfig(deployments, zookeeper, endpoint, tcp_enabled, tcp_port)
  read_file(path, file_format) ndb_config_path(conf_dir, hdfs_site) database_config(path, properties)
  client_config(path, properties) read_database_config(conf_dir) read_client_config(conf_dir) CORE_SITE
file_system.hopsfs_format: >-
  OPTIONS LOCK_EXPIRY ERRORS_SHOWN OUTPUT_SHOWN Refused SchemaOutdated FormatFailed Job(program, conf_dir, log_dir,
  lock_file, reformat, shared_with, environment, ignored_errors, timeout, lock_timeout, patience) Outcome(before, after,
  needed, log, ran) is_needed(namespace, reformat, shared_with) error_lines(lines, ignored) judge(ran, after, log,
  ignored) FormatLock(server, beats, database, expiry) held_file(path, timeout) run_format(config, job, ca, check_mode)
  run_module(module) describe(namespace) ARGUMENTS
file_system.hopsfs_namespace: >-
  ROOT_ID ROOT_PARENT ROOT_PARTITION STORAGE_INFO STORAGE_ID FORMAT_ROW TABLES Namespace(database, missing, root,
  inodes, entries, storage_id, unfinished) Namespace.formatted Namespace.beyond_root missing_tables(found)
  state_query(database) namespace_of(database, row) read_namespace(server, database) as_result(namespace)
file_system.lambdafs_invocation: >-
  CLIENT_NAME PREWARM Caller(address, tcp_port) body_of(request_id, caller, operation) problem_of(body, request_id)
file_system.lambdafs_links: >-
  NAMES_SHOWN CONFIGURE LOGIN_DENIED DATABASE_DENIED Fault(link, found, expected, advice) some(names, shown)
  config_fault(config, deployments) zookeeper_fault(server, problem) tree_fault(wanted, existing) management_fault(view)
  login_fault(config, number, text) namespace_fault(config, namespace) memory_fault(config, text)
  action_faults(problems) is_no_answer(problem) callback_fault(address, port, connected, answered, timeout)
  ports_fault(address, first, last) namenode_fault(address, problem)
file_system.lambdafs_probe: >-
  ACTION_PREFIX PORTS_TRIED RETRY_INTERVAL T Wanted(conf_dir, address, deployments, ca_file, sql_ca, timeout,
  invocation_timeout, parallel) Seen(faults, tcp_port, connections) NoFreePort Listener(first, tried)
  Listener.wait(self, number, timeout) Listener.close(self) probe_port(server, timeout) probe_zookeeper_server(server,
  timeout) reason_of(error) probe_zookeeper(config, deployments, timeout) probe_management(config, timeout)
  probe_sql(config, ca, timeout) invoke(client, path, caller, patience, deadline) probe_actions(config, wanted, caller)
  listening(config) probe_namenodes(config, wanted) read_or_fault(read, conf_dir) probe(wanted) probe_database(conf_dir,
  sql_ca, timeout) probe_hopsfs(conf_dir, namenodes, sql_ca, timeout)
file_system.namenode_jar: >-
  find_jar(homes, main_class)
helm.chart: >-
  CHART_FILE ChartError ChartSource(chart, repository, version, checksum) JsonFile(name, base, content, leave_out)
  staged(source, files, helm, folder) with_images(chart, files, values, source) add_objects(chart, objects)
  remove_templates(chart, names) title(chart) digest(chart) ARCHIVE_ENDINGS
helm.client: >-
  MAJOR_VERSION NOT_FOUND HISTORY_MAX Run HelmError Revision(number, status, values, manifest) Revision.pending
  Target(release, namespace, timeout) Helm(run, target) Helm.check_version(self) Helm.revision(self, number)
  Helm.history(self) Helm.upgrade(self, chart, values, dry_run) Helm.template(self, chart, values, kubernetes)
  Helm.rollback(self, number) Helm.uninstall(self) Helm.pull(self, chart, repository, version, folder, unpack)
helm.cluster: >-
  POLL_SECONDS REQUEST_SECONDS NOT_FOUND KubernetesCluster(kubeconfig, target) KubernetesCluster.remove(self, objects)
  KubernetesCluster.drift(self, manifest) KubernetesCluster.forget_revision(self, number)
  KubernetesCluster.diagnosis(self)
helm.diagnosis: >-
  Object SHOWN MESSAGE_LENGTH diagnosis(pods, jobs, claims, events)
helm.images: >-
  RUNTIMES Image(host, path, tag, digest) Image.version Source(registry, digests) Source.named(self, name, tag)
  parsed(text) values_from(source, values) runtimes_from(source, content) runtime_image(entry) images_of(manifest,
  kinds)
helm.manifest: >-
  Manifest Key CHANGEABLE SELECTING_KINDS Replacement(kind, name, keep_pods) parse(manifest) by_key(documents)
  replacements(before, after) is_internal(annotations) claim_problems(before, after) shown(manifest)
helm.registry: >-
  DOCKER_HUB FORMS OUTDATED LOOPBACK CHALLENGE LARGEST_JSON THERE MISSING UNKNOWN Finding(image, state, digest, reason)
  ask_all(images, seconds) ask(name, seconds) base_url(host)
helm.release: >-
  DEPLOYED GOOD ORIGIN ReleaseFailed Cluster() Cluster.remove(self, objects) Cluster.forget_revision(self, number)
  Cluster.diagnosis(self) Wanted(chart, values, first_values, recreate, find_drift) Outcome(changed, action, revision,
  before, after, replaced, chart, drift) is_current(live, wanted) action_for(live) ensure(helm, cluster, wanted,
  check_mode) remove(helm, check_mode) with_chart(values, digest, origin) with_digest(values, digest)
helm.values: >-
  Values OWN_KEY merged() contains(values, part)
java_value: >-
  as_text(value)
logged_program: >-
  HIDDEN LOG_MODE CannotStart Ran(code, timed_out, lines) Ran.ending hide(text, secrets) run_logged(arguments, log,
  timeout, environment, standard_input, secrets, held_files)
ndb.backup: >-
  Refused Backup(version, node_ids, databases, tables, content, changed, writes, usage) require_whole(cluster)
  require_calm(server, tables) take(server, look, backup_id, checksums, timeout, free, progress) abort(cluster,
  backup_id, timeout) write(cluster, backup_id, timeout) as_result(backup)
ndb.cluster_view: >-
  CONDITIONS Cluster(views) Cluster.view Cluster.nodes Cluster.data_node_ids(self) ask_cluster(addresses, timeout)
  node_groups(nodes) complaints(cluster, condition, node_ids) wait_for(ask, condition, node_ids, timeout)
  Configurations(generations, outdated, newcomers) ask_configurations(view, timeout) as_summary(cluster, configurations)
ndb.config_apply: >-
  has_program(module) program_version(module) with_defaults(module, program, text) Comparison(before, after)
  read_both(module, live, earlier, text) put_in_place(module, text, differs) refuse(reasons) parameters_of(values,
  known) configure(module) take_over(address, timeout) difference(path, before, after, taken_over) ask ran_before
  full_configuration(module, program, path) compare(module, live, text) known_before(module, live)
ndb.config_earlier: >-
  Refused Live(configuration, nodes, own) Live.grouped Live.in_contact Live.versions(self, clients) ask(address,
  timeout, own) ask_any(values) ran_before(config_dir) earlier_text(values, live)
ndb.config_file: >-
  API NO_NODE_GROUP Layout(replicas, mgmd_port, mgmd_data_dir, datanode_data_dir, datanode_port, reserved_data_nodes)
  api_ids(nodes, layout) render(nodes, layout, parameters, newcomers) ConfiguredNode(id, kind, values)
  ConfiguredNode.host ConfiguredNode.is_newcomer sections(text) parse(text) of(configuration, kind) Change(kind, name,
  before, after, restart, node_ids) Change.text Change.as_result(self) changes(before, after, names)
ndb.config_plan: >-
  Configuration newcomers(nodes, before, grouped) replica_refusals(before, replicas) moved_refusals(before, after)
  removal_refusals(before, after, in_contact) restart_refusals(changes, allowed) shape_refusals(before, after, replicas,
  in_contact)
ndb.config_standing: >-
  standing(given, before, allowed) unfitting(kept, parameters, fitting)
ndb.data_volume: >-
  LSBLK FINDMNT WIPEFS INSTANCE_STORE_MODEL INSTANCE_DATA MOUNTS FSTAB mapped_instance_stores(text) Disks(labelled,
  blank, temporary) Disks.choose(self) find_disks(devices, label, mapped) content(device) every_device(devices)
  check_named(device, devices, label) require_blank(device, run) data_volume(device, run, instance_data, label,
  has_data) is_temporary(directory, run, instance_data) mount_of(device, directory, mounts, fstab)
ndb.datanode_disk: >-
  OPTIONS describe_disk(module, values)
ndb.datanode_state: >-
  file_system_dir(data_dir, node_id) has_file_system(data_dir, node_id) known_ids(file) node_groups(node_ids, replicas)
  lost_groups(known, replicas, present, started) restart_rounds(pending, groups) Disks find_disks
ndb.disk: >-
  Disk(checkpoints, redo_log) Disk.needed in_gib(size) disk_of(parameters)
ndb.foreign_servers: >-
  Process SERVER_NAMES foreign_server_problem(processes, unit, port)
ndb.management: >-
  DEFAULT_PORT KINDS ABSENT ManagementError Address(host, port) Node(id, kind, state, host, start_phase, node_group,
  version, connect_count) Node.started Node.connected View(address, detail, node_id, generation, nodes) View.answers
  parse_connectstring(text) version_text(number) parse_status(lines) Entry(kind, section, key, value) Entry.target
  parse_packed(packed) PackedConfiguration(generation, nodes) PackedConfiguration.newcomers unpack(packed)
  needs_restart(running, current) Management(address, timeout) Management.ask(self, command, arguments)
  Management.do(self, command, arguments) Management.status(self) Management.own_id(self) Management.show_config(self,
  section, node_id, name) Management.generation(self) Management.configuration(self, node_id)
  Management.reload_config(self, path) Management.create_node_group(self, node_ids) Management.stop_nodes(self,
  node_ids, abort, force) Management.stop_data_nodes(self) Management.restart_nodes(self, node_ids, no_start)
  Management.restart_data_nodes(self, no_start) Management.start_backup(self, backup_id) Management.abort_backup(self,
  backup_id) Management.start_node(self, node_id) look(address, timeout) look_at_all(addresses, timeout) best(views)
  as_result(node)
ndb.memory: >-
  STATEMENT KEYS Server() Server.query(self, sql, values) memory_by_node(server) with_memory(nodes, memory)
ndb.node_groups: >-
  SPREAD_QUERY NotReady Place(database, table, index, movable, node_groups) Place.name parse_places(rows)
  Spread(to_move, fixed, indexes) sort_out(places, node_groups) new_groups(nodes, replicas) statement(place)
  move_all(read, execute, node_groups) as_result(created, moved, left)
ndb.nodes: >-
  MGMD DATANODE SQL FIRST_ID LAST_ID MAX_ID MAX_DATA_NODES REPLICAS TITLES describe_node(name, variables, kind)
  describe_nodes(hosts, hostvars) of_kind(nodes, kind) connectstring(nodes, port) repeated(nodes, key)
  count_problems(nodes, replicas) node_problems(node) problems(nodes, replicas, shared_arbitrator)
ndb.parameters: >-
  NONE NODE SYSTEM INITIAL RESTARTS KIB MIB GIB MAX_SCHEMA_OBJECTS InvalidParameter Parameter(unit, low, high, restart,
  choices) PARAMETERS NAMES OWN written(name) restart_of(name) strongest(restarts) number_of(value) size_text(number)
  as_text(name, value) schema_limits(deployments) clamp(number, low, high) steady(memory_mb) sized(memory_mb, cpus,
  deployments) threads(values) fixed_memory(values) redo_file_size(values) free_memory(memory_mb)
  data_node_parameters(given, memory_mb, cpus, deployments)
ndb.schema.apply: >-
  NO_SUCH_DATABASE Refused Wanted(database, deployments, prune, confirm_loss, accept_drift, patience, lock_timeout,
  lock_expiry, before_format) Outcome(plan, statements) read_catalogue(server, database) has_effect(action, catalogue)
  tables_with_rows(server, database, tables) defers_default(server, database, catalogue) look(server, scripts, wanted)
  migrate(login, scripts, wanted, dry)
ndb.schema.catalogue: >-
  LOCK_TABLE OWN_TABLES Catalogue(exists, tables, history, has_own_tables, logfile_groups, tablespaces, fragments,
  lock_owner) catalogue_query(database, own_tables) parse_catalogue(rows) text(value)
ndb.schema.compare: >-
  table_differences(wanted, found) same(wanted, found) shape_differences(wanted, found) drift_lines(drift)
ndb.schema.ddl: >-
  TOKEN COLLATIONS TEXT_TYPES BINARY_TYPES DATA_TABLE DATA UnknownStatement Statement(sql, verb, names, apply)
  Statement.loses_rows default_text(kind, token) parse_statement(sql)
ndb.schema.errors: >-
  TEMPORARY_NDB TEMPORARY_SERVER LOST WRAPPERS LIMITS CODE ndb_codes(messages) is_lost(number) is_temporary(number,
  messages) advice(messages)
ndb.schema.flyway: >-
  HISTORY_TABLE SCRIPT_NAME BASELINE_TEXT LINE_END Version(text) Version.numbers ScriptName(kind, version, description)
  HistoryRow(rank, version, description, kind, script, checksum, success) parse_script_name(name) checksum(script)
  history_statement(database)
ndb.schema.format_default: >-
  VARIABLES_TABLE ADD_DEFAULT lacks_default(tables)
ndb.schema.info: >-
  SchemaReport(exists, version, version_wanted, current, tables, drift, missing, surplus, lock, deferred)
  read_report(login, scripts, database, deployments, count_rows) make_report(scripts, catalogue, rows, deployments,
  in_use)
ndb.schema.lock: >-
  GATE BEATS POLL LockLost Holder(owner, beat) Watch(clock) Watch.silent_for(self, holder) own_name() gate(server,
  timeout) SchemaLock(server, beats, database, expiry) SchemaLock.held(self, timeout) SchemaLock.check(self)
ndb.schema.module: >-
  MOST_DEPLOYMENTS wanted_of(parameters, check_mode) scripts_of(module) run_schema(module) schema_result(outcome,
  scripts) run_info(module)
ndb.schema.plan: >-
  Action(sql, verb, tables, record, losing) Plan(version, adopted, actions, drift, surplus, losing, prepared, deferred)
  Plan.statements(self, database) preparations(database) lock_row(database) missing_deployment_tables(scripts,
  catalogue, deployments) surplus_tables(scripts, catalogue, deployments) deployment_drift(scripts, catalogue)
  make_plan(scripts, catalogue, deployments, prune, in_use)
ndb.schema.scripts: >-
  TEMPLATE_FILE PLACEHOLDER Migration(file, name, checksum, statements, states) Migration.version Migration.after
  Template(prefix, sql, table) Template.statement(self, number) Template.number(self, table) Scripts(baseline, steps,
  templates) Scripts.known_tables Scripts.deployment_table(self, table) read_migration(file, text, before)
  read_templates(text) read_scripts(files)
ndb.schema.shape: >-
  INTEGER_WIDTH PRIMARY Column(name, type, nullable, default, auto_increment, collation) Index(columns, unique)
  ForeignKey(columns, table, references, on_delete, on_update) Table(columns, indexes, foreign_keys, partition, engine,
  collation, comment, disk) Table.column(self, name) Shapes normal_type(text) normal_comment(text)
ndb.schema.spec: >-
  SCRIPT_SPEC
ndb.schema.split: >-
  QUOTES DELIMITER_COMMAND DELIMITER_ARGUMENT LINE_COMMENT FIRST_LINE_COMMENT DEFAULT_DELIMITER ScriptError
  split_statements(script)
ndb.schema.standing: >-
  SHOWN FORMER_CHECKSUMS UnknownDatabase Standing(version, done, recorded, drift) own_shapes(scripts, catalogue)
  recorded_version(scripts, history) find_standing(scripts, catalogue)
ndb.server: >-
  METHODS PACKAGE_DIRS PLUGIN_DIRS OS_RELEASE ARCHITECTURES APPARMOR_ENABLED APPARMOR_DIR SYSTEM_PATH Layout(method,
  preinstalled_bin_dir, preinstalled_base_dir, archive_home) Installation(method, directories, base_dir)
  Installation.path_of(self, program) Installation.has(self, program) Installation.plugin_dir preinstalled(layout)
  find_installation(layout, programs) distribution(text) apparmor_profile(program) keys_of(keyring, run) is_binary(path)
  describe(layout, programs, user, units, run, restart_asked_ago, keyring) RUN_DIR Run missing_libraries(text)
ndb.sql_connection: >-
  PYMYSQL_ERROR LOGIN_SPEC LOGIN_CHOICE DATABASE_NAME COLLATION FIRST_PAUSE LONGEST_PAUSE Rows T quoted() Login(socket,
  host, port, user, password, ca, timeout) SqlError(number, messages, where) SqlError.lost SqlError.temporary
  sql_module(options) login_of(parameters) require_pymysql(module) require_database_name(module, name) tls_context(ca)
  SqlServer(login) SqlServer.query(self, sql, values) SqlServer.execute(self, sql, values) SqlServer.use(self, database)
  SqlServer.close(self) patiently(call, patience)
ndb.sql_password: >-
  ACCOUNT Passwords(hash, old_valid, age_days) read(server, name, host) is_current(found, password, salt)
  statement(found, password, salt, discard)
ndb.sql_probe: >-
  TABLE MEMORY TABLEACCESS_DENIED ProbeFailed ProbeResult(cipher, milliseconds) probe(login, database, patience)
ndb.tables: >-
  MARK DRILL_PREFIX NO_SUCH_TABLE Table(database, name, create) Table.full_name Content(rows, checksum)
  split_create(create) read_databases(server, tables) read_tables(server, databases) read_changes(server)
  read_content(server, tables, checksums, progress) is_own(table) read_names(server) is_being_restored(server)
  read_note(server) drill_databases(names) Maker(server, prefix, patience, dry, progress) Maker.remove(self, databases)
  Maker.make_bare(self, databases, tables, note) Maker.make_whole(self, tables) Maker.add_keys(self, tables)
  Maker.remove_mark(self) missing_keys(wanted, present)
ndb.versions: >-
  release_step(version) numbers(version) is_too_old(version) upgrade_refusals(running, wanted)
openwhisk.capacity: >-
  RESERVED_MIB RESERVED_MIB_EACH_POD EVICTION_MIB RESERVED_MILLICPUS RESERVED_HALF_MILLICPUS_LATER KERNEL_SHARE
  ADDON_MILLICPUS ADDON_MIB MEMORY_FORM KIB Room(millicpus, memory_mib) Room.holds(self, pod) LEAST Nodes(instance_type,
  count, room) Nodes.holds(self, pod) room_for_actions(instance, invoker_mib) problem(nodes, pod, deployments, waiting)
  stem_cells(runtimes, kind, memory_mb) pool_memory_mb(nodes, pod, invokers)
openwhisk.client: >-
  PIECE WhiskError Refused(request, status, words) Retryable Access(host, tls, auth, context, timeout) Answer(status,
  body) Answer.json(self) Pieces(pieces) parse_host(text) trust(ca_file, validate_certs) words_of(body, reason)
  api_path() Client(access) Client.get(self, path) Client.request(self, method, path, query, body, authorized)
  Client.response(self, method, path, query, body, authorized)
openwhisk.deployment: >-
  CODE_ANNOTATION SPEC_ANNOTATION NAME Wanted(kind, main, code_sha256, limits, parameters, annotations)
  Wanted.spec_sha256 Wanted.all_annotations Registered(name, version, updated, kind, code_sha256, limits, annotations,
  main, parameters) Registered.own_annotations Registered.as_result(self) Change(name, action, sends_code, body, before,
  after) Change.diff hash_of(value) web_annotations(web) limits_of(values) names_of(prefix, first, count) beyond(names,
  prefix, end) by_key(pairs) as_pairs(values) from_list(item) from_action(action) is_equal(present, wanted)
  creation(name, wanted) removal(present) update(present, wanted)
openwhisk.deployments: >-
  T R Interrupted(message, done) Plan(changes, equal) Plan.names(self, action) each(work, items, parallel)
  Deployments(client, namespace, parallel) Deployments.path(self, name) Deployments.read(self)
  Deployments.read_one(self, name) Deployments.verified(self, present) Deployments.plan(self, present, names, wanted,
  verifying, prune) Deployments.plan_removal(self, present, names) Deployments.apply(self, plan, wanted, code,
  verifying) pieces(body, code) unsettled(present, names, wanted, gone)
openwhisk.invoker: >-
  CONFIGURATION FILES ACTION_CONTAINER CPU_STEPS TIMEOUTS PODS invoker_options(settings) pod_template(release)
openwhisk.jar: >-
  CODE_BYTES Jar(path, sha256, size) Jar.encoded_size Jar.encode(self) encoded_size(size) read_jar(path)
  sha256_of_code(read)
openwhisk.module: >-
  CONNECTION client_of(values)
openwhisk.platform: >-
  DEFAULT_NAMESPACE Platform(namespace, kinds, limits) Platform.as_result(self) parse_platform(namespaces, info, limits)
  read_platform(client) namespace_problems(platform, namespace) platform_problems(platform, kind, values)
openwhisk.probe: >-
  Attempt(answered, detail) chosen_kind(platform, kind, code) body_of(kind, code, main_class, memory) healthy(states)
  read_invokers(client) invoke(client, namespace, action) run_probe(client, values, check_mode)
openwhisk.puller: >-
  ROLE LITTLE image_puller(runtimes, settings)
openwhisk.registration: >-
  Registration(plan, done, present, error) wanted_of(values, jar) argument_problems(values) jar_problems(jar,
  main_class) wish_problems(values, platform, jar) register(client, values, check_mode) result_of(registration)
openwhisk.survey: >-
  DEFAULT_PACKAGE web_path(namespace, name) web_status(client, namespace, name) survey(client, values)
openwhisk.values: >-
  Settings Values DEFAULTS RUNTIMES_FILE CLASSIC_LOAD_BALANCER CHART_ANNOTATIONS ETCD_TAG IDLE_SECONDS
  openwhisk_values(settings, own)
polling: >-
  T poll(read, done, timeout, interval)
scaling.groups: >-
  POLL_INTERVAL ACTIVITIES_LOOKED_AT GROUPS TEMPLATES PLACES run(options, work) ask(client, operation, arguments)
  named(clients, kind_name, names) latest_versions(clients) with_latest(clients, template, data) group_of(clients, name)
  latest_refresh(clients, name) ask_once(client, operation, arguments) last_failure(clients, name) listing(module)
  state_of(clients, owner, name) wait(module)
scaling.plan: >-
  Resource Tier Found LEAVING_STATES REFRESHING_STATES STOPPED_TAG KEPT template_data(tier, network, tags)
  comparable(data) differences(wanted, live, path) is_leaving(member) launched_by(group_or_member) old_members(group,
  current) missing_tags(resource, tags) size_problems(tier, group) taken_problems(tier, taken) size_before_stop(group)
  kept_settings(group) scaling_stop(groups) subnets_of(group) group_settings(tier, group, subnets) group_lines(wanted,
  group, current, tags) stale_lines(tier, group, current, members) scaling_plan(tiers, found, network, tags)
  waited_for(group, desired, refresh)
settings.control_node: >-
  missing_requirements(programs, packages)
settings.rules: >-
  Settings Rule TIERS SCALING_GROUPS INVENTORY_VARIABLES PUBLISHED_FACTS SETTINGS_PREFIX CONFIRM_PREFIX
  CONFIRM_VARIABLES REMOVED_VARIABLES SIMILARITY WHOLE_SIMILARITY TRUTH_VALUES WHOLE_NUMBER EXPECTED MAX_DEPLOYMENTS
  MAX_MANAGEMENT_NODES MAX_SQL_NODES MIN_ROOT_VOLUME_GIB RESERVED_TAGS ZONE_COUNT NO_SUBNET UBUNTU AMI_ID CLUSTER_NAME
  DATABASE_NAME DATABASE_USER DATABASE_PASSWORD RESERVED_DATABASES RESERVED_USERS REGION unknown_name_problems(names,
  known, prefixes) is_misread(value, kind, written) value_problem(name, value, spec) cluster_name_problems(settings)
  region_problems(settings) zone_problems(settings) count_problems(settings) ndb_count_problems(settings)
  ndb_account_problems(settings) scaling_problems(settings) volume_problems(settings) image_problems(settings)
  tag_problems(settings) subnet_problems(settings) address_problems(settings) operator_cidr_problems(settings)
  bastion_problems(settings) operator_cidr_warnings(settings) shared_database_warnings(settings, hopsfs_namenodes) RULES
  settings_problems(settings) parse_network(cidr)
settings.text: >-
  SEPARATOR UNLIKE_TEXT as_list(value) as_dict(value)
settings.upstream: >-
  SETTINGS WITHOUT_SETTING NAMES upstream_sources(variables) upstream_value_problem(name, value) profile_problems(given,
  used) name_upstream_sources(line, sources) unused_names_warnings(names)
software.bundle: >-
  CHECKSUMS SYSTEMS PARTS BundleError file_names(part, system) NAMES is_url(source) sha256_of(path)
  parse_checksums(content, origin) format_checksums(checksums) read_bundle(location) download_problem(url)
software.packing: >-
  Driver(system, hadoop_home, java_home, benchmark_dir, basic_test_jar, library_path) Content(source, top, excluded)
  plan(driver) write(content, target)
software.preflight: >-
  Wanted(sources, install_method, jdk, jdk_package, library_path, finds_namenode_jar, runs_basic_test) new_images(tiers,
  images, instances) problems(wanted, images) message(lines, region)
software.publishing: >-
  Plan(before, after, outdated) Plan.changes plan(directory, archives) move_archives(planned, incoming, directory)
software.sources: >-
  sources(given, bundle, system)
state.folder: >-
  read(directory) write(directory, name, content) agreed(directory) agree(directory, digests)
state.lock: >-
  HELD LEASE RENEWAL describe(holder) started(pid) me(pid) is_same_run(one, other) FileLock(path, holder)
  FileLock.take(self) FileLock.renew(self) FileLock.release(self) ParameterLock(client, path, holder, lease)
  ParameterLock.take(self) ParameterLock.renew(self) ParameterLock.release(self, remove) take(lock, own, patience,
  again, limit) ended(pid) keep(lock, has_ended, lease, renewal) removal_request(file) say(line) main()
state.parameters: >-
  OUTLIVES_TEARDOWN ParameterStore(client, path, tags) ParameterStore.read(self) ParameterStore.write(self, name,
  content, is_new) ParameterStore.remove(self)
state.sync: >-
  DERIVED SYNCED LONGEST TooLong Plan(fetch, send, torn) is_shared(name) digest(content) plan(folder, store, agreed)
  encode(name, content) decode(value)
status.html: >-
  Report PLACES TEMPLATE status_html(report, time) zones_of(report) tier_row(tier, zones) filled_columns(part)
  title_column(part) numeric_columns(part)
status.page: >-
  Report INDENT MISSING_SHOWN MIB NDB_KINDS NDB_GOOD ZOOKEEPER_GOOD EKS_GOOD PASSING OFF Cell Part(title, summary,
  header, rows, notes, headed) status_page(report) state_cell(state, good) share_cell(text, amount, whole)
  network_part(report) vm_part(report) count_states(vms) tag_part(report) scaling_part(report) zookeeper_part(report)
  openwhisk_part(report) registered_text(platform) quorum_text(ensemble) znode_line(znodes) first_of(names)
  ndb_part(report) namespace_line(namespace) ndb_text(ndb) plural(number, noun) memory_text(node) schema_line(schema)
  eks_part(report) eks_cluster_part(cluster) end_part(report) cost_part(report) costs_by_tier(costs) cost_lines(costs)
  text_of(part) section_of(parts) table(rows) PARTS SECTIONS network_section vm_section scaling_section
  zookeeper_section ndb_section eks_section openwhisk_section end_section cost_section eks_lines(cluster)
status.report: >-
  Report Resource Resources TIERS OTHER_TIER SOON_DAYS OWN_TAGS AWS_TAGS ZOOKEEPER_COMPONENT NDB_COMPONENTS
  status_report(resources, cluster, region, zookeeper, ndb, openwhisk, hosts, certificates) ends_soon(certificates, now)
  unasked_vms(instances, hosts) network_report(resources) network_item(resource) public_addresses(gateway)
  tier_reports(instances) tier_of(resource) by_index(instance) vm_report(instance) tag_reports(instances)
  scaling_report(group) zookeeper_report(instances, answers) server_report(vm, server, problem) znode_report(answers)
  ndb_report(instances, answers) ndb_nodes_of(instances) ndb_node_report(vm, kind, node_id, seen, memory, problems,
  asked) openwhisk_report(answer) eks_report(resources) eks_cluster_report(cluster, resources) issues_of(item)
  one_line(text)
status.verdict: >-
  Report DOWN Verdict(level, sentence, problems) verdict(report) ensemble_faults(ensemble) database_faults(ndb)
  platform_faults(platform) ensemble_problems(ensemble) database_problems(ndb) platform_problems(report)
  scaling_problems(groups) by_reason(service, servers)
tls: >-
  client_context()
transient_unit: >-
  Run ABSENT RUNNING SUCCEEDED FAILED PROPERTIES UnitError Program(argv, user, directory, output, seconds, environment)
  Unit(name, state, result, exit_status, since) start_command(name, program) describe(name, text) look(name, run)
  require_not_running(unit) start(name, program, run) stop(name, run) wait(name, timeout, run)
transient_unit_module: >-
  ARGUMENTS program_of(values) apply(values, check_mode, run)
vms.files: >-
  bring(module, wanted) put(module, path, content) make_directory(module, path, owner, group, mode)
  set_attributes(module, path, owner, group, mode, changed, difference)
vms.fingerprints: >-
  fingerprints(paths) differing_files(files, seen)
vms.inventory: >-
  Instance Host Tier INVENTORY LIVE ASLEEP IDENTITY TIERS_OF_TAG identity_problem(sought, wanted)
  inventory_problems(hosts, instances, wanted, sources) absence_problems(tiers, instances, tags) hosts_of(names,
  hostvars)
vms.known_hosts: >-
  vm_known_hosts(text, hosts)
vms.libraries: >-
  LIBRARY_DIR PACKAGES Needs(missing, reasons) read_ldd(text) packages(libraries, run) links(libraries)
vms.processes: >-
  server_processes(proc, names)
vms.ssh_host_keys: >-
  KEY_TYPES console_key(text) known_keys(text) known_hosts(keys)
vms.ssh_keys: >-
  HAS_CRYPTOGRAPHY PRIVATE_KEY BYTE_ORDER_MARK OPENSSH_HEADER OPENSSH_MAGIC EC2_KEY_TYPES PublicKey KeyFile(path, text,
  mode, error, refusal) read_key_file(path) read_private_key(path) key_pair_problems(private, public)
  parse_public_key(text) public_key_of(private_text)
vms.state: >-
  RUN_DIR read_text(path) changed_files(started_dir, files) started_command(started_dir, unit) parse_properties(text)
  is_running(unit) is_settled(unit) process_reasons(unit, asked_ago) describe_unit(name, files, show_unit,
  restart_asked_ago) memory_mb() user_exists(name)
zookeeper.configuration: >-
  plan(values) apply(module, values, files) is_configured(module, values)
zookeeper.copy: >-
  OWN DamagedCopy Znode(path, data, acl) CopyClient() CopyClient.read(self, paths) CopyClient.write(self, missing,
  differing) read_tree(client) save(path, znodes) load(path) compare(client, wanted) KazooCopy(client)
  KazooCopy.read(self, paths) KazooCopy.write(self, missing, differing)
zookeeper.files: >-
  IdentityChanged WantedFile(path, before, after, secret) WantedFile.changed WantedFile.diff wanted_directories(files,
  data_log_dir) check_identity(data, server_id, configured) wanted_files(zoo_cfg, myid, password_file, given, server_id,
  members)
zookeeper.fourletter: >-
  NOT_SERVING NotServing NotAllowed ask(host, port, command, timeout) checked(answer, command) parse_mntr(answer)
  parse_srvr(answer) parse_conf(answer)
zookeeper.inventory: >-
  Ports(client, quorum, election) describe_server(name, variables, first_id, ports) repeated(values) problems(servers)
  describe_servers(names, hostvars, first_id, ports)
zookeeper.kazoo: >-
  KAZOO_ERROR ConnectionFailed require_kazoo(module) session(hosts, timeout, super_password)
zookeeper.members: >-
  ENSEMBLE_SIZES Member(id, address, quorum_port, election_port, role, client_port) Member.line
  MembershipChange(joining, leaving) parse_member(line) parse_members(text) parse_version(text) by_id(members)
  voters(members) plan_addition(live, wanted) plan_removal(live, ids) after(live, change) sizes()
zookeeper.reconfiguration: >-
  ReconfigurationFailed read_membership(client) attempt(client, plan) reconfigure(client, plan, timeout)
zookeeper.server: >-
  PACKAGE_JARS SERVLET_JAR UNIT EXPORTER_UNIT UNIT_DIR RUN_DIR EXPORTER_RUN_DIR Layout(method, preinstalled_home,
  archive_home, conf_dir, data_dir, log_dir, exporter, user) Installation(method, home, installed, classpath,
  prometheus_provider, version) Data(epoch, blank, id, logs_alone) Configuration(exists, members, member_ids)
  find_installation(layout) version_of(jars) package_version(policy) read_data(data_dir, log_dir) read_number(path)
  read_configuration(zoo_cfg) restart_reasons(started_dir, zoo_cfg, unit_file) foreign_pids(proc, own_pid)
  describe_server(layout, run, restart_asked_ago) describe(layout, show_unit)
zookeeper.settings: >-
  DYNAMIC_FILE_KEY SUPER_DIGEST_KEY SUPER_USER parse(text) render(settings) written(given) super_digest(password)
  is_secret(name) secrets_of(given) masked(settings) differences(running, wanted)
zookeeper.tree: >-
  CHILDREN MEMBER_GROUPS LiveNameNodes TreeClient() TreeClient.children(self, paths) TreeClient.ephemeral(self, paths)
  TreeClient.create(self, paths) TreeClient.delete(self, paths) TreePlan(create, remove) TreePlan.removed
  wanted_paths(prefix, count) superfluous_roots(prefix, count, top) existing_paths(client, roots) subtree(client, root)
  live_paths(root, paths, ephemeral) make_plan(client, prefix, count, prune) apply_plan(client, plan) KazooTree(client)
  KazooTree.children(self, paths) KazooTree.ephemeral(self, paths) KazooTree.create(self, paths) KazooTree.delete(self,
  paths)
zookeeper.view: >-
  SERVING CONDITIONS Address(name, host, port) Server(address, state, detail, id, version, zxid, connections,
  outstanding, znodes, ephemerals, synced_followers, members, members_version) Server.serves Server.as_result(self)
  server_from_answers(address, mntr, srvr, conf) ask_server(address, timeout) ask_servers(addresses, timeout)
  ask_ensemble(addresses, timeout) restart_order(servers) leaders(servers) membership(servers) has_quorum(servers)
  complaints(servers, condition, must_serve) wait_for(look, condition, must_serve, timeout) as_summary(servers)
zookeeper.write: >-
  write_file(module, file, owner, group) take_over(module, directory, owner, group) make_directory set_attributes

# Paths of earlier releases
aws_auth: >-
  ADMINISTRATORS KINDS aws_auth_data(data, principals) place_of(arn)
aws_deployment_calls: >-
  ENDING_STATES Call(operation, arguments, resources) Phase OPERATIONS EKS_PARTS removal_phases(kind, resources)
  removals(kind, resources) release_holds(addresses) detach_gateways(gateways) disassociate_tables(tables)
  revoke_references(groups) references_to_others(group, key) strip_roles(roles) empty_profiles(profiles) PREPARATIONS
aws_deployment_holders: >-
  Query(kind, filter) INTERFACE_QUERIES GROUP_QUERIES VOLUME_QUERIES QUERIES Holder(kind, resource)
  attached_instance(resource) holds(holder, held)
aws_deployment_kinds: >-
  OWNER_SPEC EKS_SPEC Resource Resources Kind(name, label, service, operation, path, id_key, name_key, state_path, gone,
  filter_parameter, mark) CLUSTER_MARK KINDS KINDS_BY_NAME KIND_NAMES items_of(answer, path) value_at(item, path)
  tags_of(item) to_resource(kind, item) belongs_to(resource, owner) to_resources(kind, items, owner) Owner
aws_deployment_listing: >-
  Clients THREADS connect(module, kinds) owner_of(module) read_pages(client, operation, arguments) list_items(clients,
  kind, filters) list_kind(clients, kind, owner) list_resources(clients, kinds, owner)
aws_deployment_plan: >-
  STAGES VERBS Step(stage, kind, resource, goes_with) describe(kind, resource) taken_along(resources)
  plan_removal(resources, stages) summarize(steps) count_text(kind, number) lines_of(resources)
  untagged_addresses(resources)
aws_deployment_removal: >-
  BUSY_CODES GONE_CODES UNSETTLED POLL_INTERVAL Removal(clients, owner, wait_timeout, release_timeout) Left(kind,
  resource, reason) Outcome(final, reason) remove_stages(removal, stages) remove_stage(removal, stage)
  resources_of(steps, kind) remove_kind(removal, kind, resources) settled(removal, kind, resources) make_call(removal,
  kind, call) try_call(removal, kind, call) refused(removal, kind, call, error) leaves(owner, holder)
  find_holders(removal, kind, held) wait_until_gone(removal, kind, ids) teardown(module, owner)
aws_deployment_services: >-
  Item Describe TAGS_AT_ONCE with_tags(item, tags) clusters(client, owner) inside(client, owner, operation, key,
  describe) nodegroups(client, owner) addons(client, owner) access_entries(client, owner) oidc_providers(client, owner)
  below_path(client, owner, kind) roles(client, owner) load_balancers(client, owner) subnet_reservations(client, owner)
  chunks(items, size) LISTERS is_foreign(client, owner)
aws_preflight: >-
  Answer CREDENTIALS_ADVICE STANDARD_FAMILIES EKS_TAG FAMILY SCALING_SETTINGS OTHER_FAMILIES UBUNTU_NAME Tier(name,
  count, instance_type, image_id, memory_mib, managed) Image(id, name, root_device_name, architecture)
  unknown_region_problem(region, known, botocore_version) disabled_region_problem(region, regions) choose_zones(wanted,
  zones, count) image_of(answer) newest_ubuntu(images, architecture, release) architectures_of(types)
  choose_images(tiers, images, ubuntu, architectures, release) instance_type_problems(tiers, types, offerings, zones)
  memory_problems(tiers, types) standard_vcpus_asked(tiers, types) standard_vcpus_running(instances, cluster_name,
  eks_cluster) vcpu_problem(quota, running, asked) elastic_ip_problem(quota, addresses, cluster_name, asked)
  key_pair_problem(name, public_key, key_pairs) has_cluster_tag(resource, cluster_name)
aws_preflight_api: >-
  STANDARD_VCPU_QUOTA ELASTIC_IP_QUOTA UBUNTU_OWNERS HOME_REGIONS Refusal Wanted(cluster_name, tiers, zones, zone_count,
  ubuntu_release, key_name, public_key, elastic_ips, eks_cluster, eks_version) Report(problems, warnings, account_id,
  zones, images) Account examine(account, wanted)
benchmark_config: >-
  Settings LAMBDAFS HOPSFS SYSTEMS DISTRIBUTIONS OPERATIONS NUMBERS PARETO DISTRIBUTION benchmark_config(facts)
  benchmark_workload(settings) workload_problems(settings) share_problems(shares)
benchmark_manifest: >-
  SECRET without_secrets(value) benchmark_manifest(facts, hostvars)
benchmark_plan: >-
  Settings SPREADS Benchmark(number, answers, needs, done, systems) BENCHMARKS LEAST benchmark_plan(name, system,
  settings) benchmark_problems(name, system, settings)
ec2_address_reservations: >-
  EXPLICIT RESOURCE_TYPE Address is_reserved(address, reservations) missing(addresses, reservations)
  reservations_of(client, subnet_id) reserve(client, one, tags) lines(addresses) run(module)
ec2_host_keys: >-
  TAG tagged_keys(clients, owner) console_output(client, instance) learn(client, instances, timeout) write(module, path,
  text) run(module)
eks_access_check: >-
  PREFIX CLUSTER_HEADER TOKEN_SECONDS TIMEOUT_SECONDS REVIEW_PATH REVIEW make_token(sts, cluster) ask(cluster, token)
eks_access_entry: >-
  Params TYPES describe_entry(client, cluster, principal) list_entries(client, params) address(params)
  policies_of(found) wanted_policies(params) scope(kind, namespaces) creation(params) settings_of(found)
  wanted_settings(params, before) policy_calls(params, before, after) changes(found, params) ensure_entry(client,
  params, check_mode)
eks_addon: >-
  Params describe_addon(client, cluster, name) list_addons(client, params) parsed(text) configuration_of(found)
  configuration_text(params) address(params) conflicts(params) creation(params) settings_of(found)
  wanted_settings(params, before) changes(found, params) ensure_addon(client, params, check_mode)
eks_cluster: >-
  LOG_TYPES AUTHENTICATION_MODES Params describe_cluster(client, name) list_clusters(client, params) endpoint_of(params)
  network_of(params) logging_of(params) logs_of(found) creation(params) settings_of(found) wanted_settings(params,
  before) refusal(params, before, after) minor_of(version) next_minor(version) changes(found, params)
  ensure_cluster(client, params, check_mode) ensure_absent(client, params, check_mode)
eks_common: >-
  Item Read POLL_INTERVAL THREADS ROLE_TIMEOUT ROLE_UNKNOWN MISSING VERBATIM TAG_SPEC STATE_SPEC wait_spec(seconds)
  Call(operation, arguments, update) Result(changed, found, before, after) Work Listing call(client, operation)
  answer_or_none(client, operation) read(client, operation, key) list_all(client, operation, key) code_of(error)
  describe_all(describe, wanted) spelled(item) tag_calls(arn, found, tags, purge) tag_changes(found, tags, purge)
  wanted_tags(found, tags, purge) without_empty(arguments) health_issues(item) wait_for(what, describe, done, expected,
  timeout) status_of(item) wait_until_active(what, describe, timeout) wait_until_settled(what, describe, timeout)
  wait_until_gone(what, describe, timeout) apply(client, calls, owner, timeout, wait) wait_for_update(client, operation,
  update, owner, timeout) create(client, operation, arguments, describe) refusal_of(client, operation, arguments)
  delete(client, operation) run(service, key, spec, work) run_info(service, key, spec, work)
eks_health: >-
  Answer GROUP_LABEL eks_problems(nodegroups, addons, group_names, addon_names) state_problem(what, name, found)
  node_problems(nodes, nodegroups) is_ready(node)
eks_nodegroup: >-
  Params EFFECTS FIXED describe_nodegroup(client, cluster, name) list_nodegroups(client, params) scaling_of(params)
  taints_of(params) taint_key(taint) remembered(params, tags) desired_size(params, found) creation(params)
  settings_of(found) wanted_settings(params, found) refusal(params, before, after) label_changes(before, after)
  taint_changes(before, after) changes(found, params) ensure_nodegroup(client, params, check_mode)
eks_preflight: >-
  Answer NO_ACCESS UNSUPPORTED EXTENDED SESSION Access(status, allowed, words) version_problem(version, versions,
  region) version_warning(version, versions) minor_of(version) principal_of(arn) access_problem(cluster, caller, access,
  entries) access_warning(cluster, access)
eks_rules: >-
  Settings ADDONS LOG_TYPES GROUPS MIN_DISK_GIB MAX_NODES CLUSTER_NAME VERSION PRINCIPAL PATH_PART
  name_problems(settings) choice_problems(settings) endpoint_problems(settings) size_problems(settings)
  eks_problems(settings)
hadoop_config: >-
  ENCODINGS ConfigError read_config(path, file_format) write_config(module, path, file_format) hide_only_secrets(module,
  properties)
hadoop_files: >-
  FORMATS HIDDEN UnreadableFile is_secret(name) parse(text, file_format) edit(text, file_format, wanted)
  shown(properties, before) property_line(name, value)
hadoop_properties: >-
  KINDS ROLES LAMBDAFS_PORT HOPSFS_PORT IMAGE_NDB_CONFIG IMAGE_DAL_JAR WRITE_ONLY_DEPLOYMENTS hadoop_properties(facts,
  kind, role) as_text(value) write_only_deployments(deployments)
hadoop_vm: >-
  METHODS JDK_METHODS TIME_UNITS ShowUnit Wanted(method, preinstalled_home, archive_home, jdk, jdk_preinstalled_home,
  jdk_archive_home, jdk_package) has_hadoop(home) choose_method(wanted) hadoop_home(wanted) find_java(given, on_path)
  packaged_java(package, root) choose_jdk(wanted, found) unlinked(links) may_set_clock(status, container)
  time_service(show_unit) describe(wanted, links, units, show_unit, container)
helm_chart: >-
  CHART_FILE ARCHIVE_ENDINGS ChartError ChartSource(chart, repository, version, checksum) JsonFile(name, base, content)
  staged(source, files, helm, folder) digest(chart)
helm_client: >-
  MAJOR_VERSION NOT_FOUND HISTORY_MAX Run HelmError Revision(number, status, values, manifest) Target(release,
  namespace, timeout) Helm
helm_cluster: >-
  POLL_SECONDS REQUEST_SECONDS NOT_FOUND KubernetesCluster
helm_diagnosis: >-
  Object SHOWN MESSAGE_LENGTH diagnosis(pods, jobs, claims, events)
helm_manifest: >-
  Manifest Key CHANGEABLE SELECTING_KINDS Replacement(kind, name, keep_pods) parse(manifest) by_key(documents)
  replacements(before, after) claim_problems(before, after) shown(manifest)
helm_release: >-
  DEPLOYED GOOD ReleaseFailed Cluster Wanted(chart, values, first_values) Outcome(changed, action, revision, before,
  after, replaced) is_current(live, wanted) action_for(live) ensure(helm, cluster, wanted, check_mode) remove(helm,
  check_mode) with_digest(values, digest)
helm_values: >-
  Values OWN_KEY merged() contains(values, part)
hopsfs_basic_test: >-
  MAIN_CLASS LINES_AROUND CLASS_PATH_TIMEOUT TestFailed Verdict(successes, problem) around(lines, position, width)
  judge(ran) class_path(program, environment) run_module(module)
hopsfs_client_config: >-
  HDFS_SITE CORE_SITE NDB_CONFIG WrongConfig DatabaseConfig(path, connectstring, database, host, port, user, password)
  ClientConfig(deployments, zookeeper, endpoint, tcp_enabled, tcp_port) read_file(path, file_format)
  ndb_config_path(conf_dir, hdfs_site) database_config(path, properties) client_config(path, properties)
  read_database_config(conf_dir) read_client_config(conf_dir)
hopsfs_format: >-
  ARGUMENTS LOCK_EXPIRY ERRORS_SHOWN OUTPUT_SHOWN Refused FormatFailed Job(program, conf_dir, log_dir, lock_file,
  reformat, shared_with, environment, ignored_errors, timeout, lock_timeout, patience) Outcome(before, after, needed,
  log, ran) is_needed(namespace, reformat, shared_with) error_lines(lines, ignored) judge(ran, after, log, ignored)
  FormatLock held_file(path, timeout) run_format(config, job, ca, check_mode) run_module(module) describe(namespace)
hopsfs_namespace: >-
  STORAGE_INFO STORAGE_ID FORMAT_ROW TABLES Namespace(database, missing, root, inodes, entries, storage_id, unfinished)
  missing_tables(found) state_query(database) namespace_of(database, row) read_namespace(server, database)
  as_result(namespace)
iam_oidc_provider: >-
  Params without_scheme(url) provider_arns(client) describe_provider(client, arn) find_provider(client, url)
  list_providers(client, params) settings_of(found) wanted_settings(params, before) creation(params) changes(found,
  params) ensure_provider(client, params, check_mode)
iam_server_certificate: >-
  Params DIGEST_LENGTH certificate_name(prefix, body) certificates(client, path, prefix) read_file(path)
  ensure_certificate(client, params, check_mode)
instance_plan: >-
  Instance Tier LIVE_STATES DATA_DEVICE quorum(count) subnet_of(address, subnets) tier_instances(tier, instances)
  volume(device, size) wanted_instance(tier, index, subnets) shrink_refusal(tier, present, leaving) shrink_problem(tier,
  present, leaving, confirmed) moved_addresses(tier, found) unreserved(tier, subnets, reservations) instance_plan(tiers,
  instances, subnets, confirmed, reservations)
lambdafs_invocation: >-
  CLIENT_NAME PREWARM Caller(address, tcp_port) body_of(request_id, caller, operation) problem_of(body, request_id)
lambdafs_links: >-
  NAMES_SHOWN CONFIGURE LOGIN_DENIED DATABASE_DENIED Fault(link, found, expected, advice) some(names, shown)
  config_fault(config, deployments) zookeeper_fault(server, problem) tree_fault(wanted, existing) management_fault(view)
  login_fault(config, number, text) namespace_fault(config, namespace) action_faults(problems) is_no_answer(problem)
  callback_fault(address, port, connected, answered, timeout) ports_fault(address, first, last) namenode_fault(address,
  problem)
lambdafs_probe: >-
  ACTION_PREFIX PORTS_TRIED RETRY_INTERVAL T Wanted(conf_dir, address, deployments, ca_file, sql_ca, timeout,
  invocation_timeout, parallel) Seen(faults, tcp_port, connections) NoFreePort Listener probe_port(server, timeout)
  probe_zookeeper_server(server, timeout) reason_of(error) probe_zookeeper(config, deployments, timeout)
  probe_management(config, timeout) probe_sql(config, ca, timeout) invoke(client, path, caller, patience, deadline)
  probe_actions(config, wanted, caller) listening(config) probe_namenodes(config, wanted) read_or_fault(read, conf_dir)
  probe(wanted) probe_database(conf_dir, sql_ca, timeout) probe_hopsfs(conf_dir, namenodes, sql_ca, timeout)
ndb_cluster_view: >-
  CONDITIONS Cluster(views) ask_cluster(addresses, timeout) node_groups(nodes) complaints(cluster, condition, node_ids)
  wait_for(ask, condition, node_ids, timeout) Configurations(generations, outdated, newcomers) ask_configurations(view,
  timeout) as_summary(cluster, configurations)
ndb_config_apply: >-
  Refused Live(configuration, nodes) ask(address, timeout) full_configuration(module, program, path)
  ran_before(config_dir) Comparison(before, after) compare(module, live, text) known_before(module, live)
  put_in_place(module, text, differs) refuse(reasons) configure(module) take_over(address, timeout) difference(path,
  before, after, taken_over)
ndb_config_file: >-
  API NO_NODE_GROUP Layout(replicas, mgmd_port, mgmd_data_dir, datanode_data_dir, datanode_port, reserved_data_nodes)
  api_ids(nodes, layout) render(nodes, layout, parameters, newcomers) ConfiguredNode(id, kind, values) sections(text)
  parse(text) of(configuration, kind) Change(kind, name, before, after, restart, node_ids) changes(before, after, names)
ndb_config_plan: >-
  Configuration newcomers(nodes, before, grouped) replica_refusals(before, replicas) moved_refusals(before, after)
  removal_refusals(before, after, in_contact) restart_refusals(changes, allowed) shape_refusals(before, after, replicas,
  in_contact)
ndb_datanode_state: >-
  file_system_dir(data_dir, node_id) has_file_system(data_dir, node_id) known_ids(file) Disks(labelled, blank)
  find_disks(devices, label) node_groups(node_ids, replicas) lost_groups(known, replicas, present, started)
  restart_rounds(pending, groups)
ndb_management: >-
  DEFAULT_PORT KINDS ABSENT ManagementError Address(host, port) Node(id, kind, state, host, start_phase, node_group,
  version, connect_count) View(address, detail, node_id, generation, nodes) parse_connectstring(text)
  version_text(number) parse_status(lines) Entry(kind, section, key, value) parse_packed(packed)
  PackedConfiguration(generation, nodes) unpack(packed) needs_restart(running, current) Management look(address,
  timeout) look_at_all(addresses, timeout) best(views) as_result(node)
ndb_memory: >-
  STATEMENT KEYS Server memory_by_node(server) with_memory(nodes, memory)
ndb_node_groups: >-
  SPREAD_QUERY NotReady Place(database, table, index, movable, node_groups) parse_places(rows) Spread(to_move, fixed,
  indexes) sort_out(places, node_groups) new_groups(nodes, replicas) statement(place) move_all(read, execute,
  node_groups) as_result(created, moved, left)
ndb_nodes: >-
  MGMD DATANODE SQL FIRST_ID LAST_ID MAX_ID MAX_DATA_NODES REPLICAS TITLES describe_node(name, variables, kind)
  describe_nodes(hosts, hostvars) of_kind(nodes, kind) connectstring(nodes, port) repeated(nodes, key)
  count_problems(nodes, replicas) node_problems(node) problems(nodes, replicas, shared_arbitrator)
ndb_parameters: >-
  RESTARTS MAX_SCHEMA_OBJECTS InvalidParameter Parameter(unit, low, high, restart) PARAMETERS OWN restart_of(name)
  strongest(restarts) number_of(value) size_text(number) as_text(name, value) schema_limits(deployments) clamp(number,
  low, high) steady(memory_mb) sized(memory_mb, cpus, deployments) threads(values) fixed_memory(values)
  free_memory(memory_mb) data_node_parameters(given, memory_mb, cpus, deployments)
ndb_schema_apply: >-
  NO_SUCH_DATABASE NO_SUCH_TABLE Refused Wanted(database, deployments, prune, confirm_loss, accept_drift, patience,
  lock_timeout, lock_expiry) Outcome(plan, statements) read_catalogue(server, database) has_effect(action, catalogue)
  tables_with_rows(server, database, tables) look(server, scripts, wanted) migrate(login, scripts, wanted, dry)
ndb_schema_catalogue: >-
  LOCK_TABLE OWN_TABLES Catalogue(exists, tables, history, has_own_tables, logfile_groups, tablespaces, fragments,
  lock_owner) catalogue_query(database, own_tables) parse_catalogue(rows)
ndb_schema_compare: >-
  table_differences(wanted, found) same(wanted, found) shape_differences(wanted, found) drift_lines(drift)
ndb_schema_ddl: >-
  TOKEN COLLATIONS TEXT_TYPES BINARY_TYPES DATA_TABLE DATA UnknownStatement Statement(sql, verb, names, apply)
  default_text(kind, token) parse_statement(sql)
ndb_schema_errors: >-
  TEMPORARY_NDB TEMPORARY_SERVER LOST WRAPPERS LIMITS CODE ndb_codes(messages) is_lost(number) is_temporary(number,
  messages) advice(messages)
ndb_schema_flyway: >-
  HISTORY_TABLE SCRIPT_NAME BASELINE_TEXT LINE_END Version(text) ScriptName(kind, version, description) HistoryRow(rank,
  version, description, kind, script, checksum, success) parse_script_name(name) checksum(script)
  history_statement(database)
ndb_schema_info: >-
  SchemaReport(exists, version, version_wanted, current, tables, drift, missing, surplus, lock) read_report(login,
  scripts, database, deployments, count_rows) make_report(scripts, catalogue, rows, deployments)
ndb_schema_lock: >-
  GATE BEATS POLL LockLost Holder(owner, beat) Watch own_name() gate(server, timeout) SchemaLock
ndb_schema_module: >-
  MOST_DEPLOYMENTS wanted_of(parameters, check_mode) scripts_of(module) run_schema(module) schema_result(outcome,
  scripts) run_info(module)
ndb_schema_plan: >-
  Action(sql, verb, tables, record, losing) Plan(version, adopted, actions, drift, surplus, losing, prepared)
  preparations(database) lock_row(database) missing_deployment_tables(scripts, catalogue, deployments)
  surplus_tables(scripts, catalogue, deployments) deployment_drift(scripts, catalogue) make_plan(scripts, catalogue,
  deployments, prune)
ndb_schema_scripts: >-
  TEMPLATE_FILE PLACEHOLDER Migration(file, name, checksum, statements, states) Template(prefix, sql, table)
  Scripts(baseline, steps, templates) read_migration(file, text, before) read_templates(text) read_scripts(files)
ndb_schema_shape: >-
  INTEGER_WIDTH PRIMARY Column(name, type, nullable, default, auto_increment, collation) Index(columns, unique)
  ForeignKey(columns, table, references, on_delete, on_update) Table(columns, indexes, foreign_keys, partition, engine,
  collation, comment, disk) Shapes normal_type(text) normal_comment(text)
ndb_schema_spec: >-
  SCRIPT_SPEC
ndb_schema_split: >-
  QUOTES DELIMITER_COMMAND DELIMITER_ARGUMENT LINE_COMMENT FIRST_LINE_COMMENT DEFAULT_DELIMITER ScriptError
  split_statements(script)
ndb_schema_standing: >-
  SHOWN UnknownDatabase Standing(version, done, recorded, drift) own_shapes(scripts, catalogue)
  recorded_version(scripts, history) find_standing(scripts, catalogue)
ndb_server: >-
  METHODS PACKAGE_DIRS PLUGIN_DIRS RUN_DIR Run Layout(method, preinstalled_bin_dir, preinstalled_base_dir, archive_home)
  Installation(method, directories, base_dir) preinstalled(layout) find_installation(layout, programs)
  missing_libraries(text) is_binary(path) describe_unit(name, files, show_unit) describe(layout, programs, user, units,
  run)
ndb_sql_connection: >-
  LOGIN_SPEC LOGIN_CHOICE DATABASE_NAME COLLATION FIRST_PAUSE LONGEST_PAUSE Rows T Login(socket, host, port, user,
  password, ca, timeout) SqlError login_of(parameters) require_pymysql(module) require_database_name(module, name)
  tls_context(ca) SqlServer patiently(call, patience)
ndb_sql_probe: >-
  TABLE ProbeFailed ProbeResult(cipher, milliseconds) probe(login, database, patience)
openwhisk_values: >-
  Settings Values RUNTIMES_FILE CLASSIC_LOAD_BALANCER IDLE_SECONDS openwhisk_values(settings, own)
scaling_groups: >-
  POLL_INTERVAL ACTIVITIES_LOOKED_AT GROUPS TEMPLATES PLACES ask(client, operation, arguments) named(clients, kind_name,
  names) with_latest(clients, template) group_of(clients, name) latest_refresh(clients, name) ask_once(client,
  operation, arguments) last_failure(clients, name) listing(module) state_of(clients, owner, name) wait(module)
scaling_plan: >-
  Resource Tier Found LEAVING_STATES REFRESHING_STATES KEPT template_data(tier, network, tags) comparable(data)
  differences(wanted, live, path) is_leaving(member) launched_by(group_or_member) old_members(group, current)
  missing_tags(resource, tags) size_problems(tier, group) taken_problems(tier, taken) group_settings(tier, group,
  subnets) group_lines(wanted, group, current, tags) stale_lines(tier, group, current, members) scaling_plan(tiers,
  found, network, tags) waited_for(group, desired, refresh)
settings_rules: >-
  Settings Rule TIERS SCALING_GROUPS INVENTORY_VARIABLES PUBLISHED_FACTS CONFIRM_PREFIX CONFIRM_VARIABLES
  REMOVED_VARIABLES SIMILARITY MAX_DEPLOYMENTS MAX_MANAGEMENT_NODES MAX_SQL_NODES MIN_ROOT_VOLUME_GIB RESERVED_TAGS
  ZONE_COUNT NO_SUBNET AMI_ID CLUSTER_NAME DATABASE_NAME DATABASE_USER DATABASE_PASSWORD RESERVED_DATABASES
  RESERVED_USERS REGION unknown_name_problems(names, known, prefixes) value_problem(name, value, spec)
  cluster_name_problems(settings) region_problems(settings) zone_problems(settings) count_problems(settings)
  ndb_count_problems(settings) ndb_account_problems(settings) scaling_problems(settings) volume_problems(settings)
  image_problems(settings) tag_problems(settings) subnet_problems(settings) address_problems(settings)
  operator_cidr_problems(settings) bastion_problems(settings) operator_cidr_warnings(settings) RULES
  settings_problems(settings) parse_network(cidr)
ssh_host_keys: >-
  KEY_TYPES console_key(text) known_keys(text) known_hosts(keys)
ssh_keys: >-
  PRIVATE_KEY OPENSSH_HEADER OPENSSH_MAGIC EC2_KEY_TYPES PublicKey KeyFile(path, text, mode, error) read_key_file(path)
  key_pair_problems(private, public) parse_public_key(text) public_key_of(private_text)
status_page: >-
  Report INDENT MISSING_SHOWN MIB NDB_KINDS NDB_GOOD status_page(report) network_section(report) vm_section(report)
  count_states(vms) scaling_section(report) zookeeper_section(report) openwhisk_section(report)
  registered_text(platform) quorum_text(ensemble) znode_line(znodes) ndb_section(report) namespace_line(namespace)
  ndb_text(ndb) plural(number, noun) memory_text(node) schema_line(schema) eks_section(report) eks_lines(cluster)
  table(rows) SECTIONS
status_report: >-
  Report Resource Resources TIERS OTHER_TIER ZOOKEEPER_COMPONENT NDB_COMPONENTS status_report(resources, cluster,
  region, zookeeper, ndb, openwhisk) network_report(resources) network_item(resource) public_addresses(gateway)
  tier_reports(instances) by_index(instance) vm_report(instance) scaling_report(group) zookeeper_report(instances,
  answers) server_report(vm, server, problem) znode_report(answers) ndb_report(instances, answers)
  ndb_nodes_of(instances) ndb_node_report(vm, kind, node_id, seen, memory, problems, asked) openwhisk_report(answer)
  eks_report(resources) eks_cluster_report(cluster, resources) issues_of(item) one_line(text)
subnet_plan: >-
  ROLE_TAGS wanted_subnets(cidrs, zones, cluster, tags) is_as_wanted(wanted, subnet) subnet_plan(cidrs, found, zones,
  cluster, tags)
vm_known_hosts: >-
  vm_known_hosts(text, hosts)
vm_state: >-
  read_text(path) changed_files(started_dir, files) parse_properties(text) is_running(unit) memory_mb()
  user_exists(name)
whisk_client: >-
  PIECE WhiskError Refused Retryable Access(host, tls, auth, context, timeout) Answer(status, body) Pieces(pieces)
  parse_host(text) trust(ca_file, validate_certs) words_of(body, reason) api_path() Client
whisk_deployment: >-
  CODE_ANNOTATION SPEC_ANNOTATION NAME Wanted(kind, main, code_sha256, limits, parameters, annotations) Registered(name,
  version, updated, kind, code_sha256, limits, annotations, main, parameters) Change(name, action, sends_code, body,
  before, after) hash_of(value) web_annotations(web) limits_of(values) names_of(prefix, first, count) beyond(names,
  prefix, end) by_key(pairs) as_pairs(values) from_list(item) from_action(action) is_equal(present, wanted)
  creation(name, wanted) removal(present) update(present, wanted)
whisk_deployments: >-
  T R Interrupted Plan(changes, equal) each(work, items, parallel) Deployments pieces(body, code) unsettled(present,
  names, wanted, gone)
whisk_jar: >-
  CODE_BYTES Jar(path, sha256, size) encoded_size(size) read_jar(path) sha256_of_code(read)
whisk_module: >-
  CONNECTION client_of(values)
whisk_platform: >-
  DEFAULT_NAMESPACE Platform(namespace, kinds, limits) parse_platform(namespaces, info, limits) read_platform(client)
  namespace_problems(platform, namespace) platform_problems(platform, kind, values)
whisk_probe: >-
  Attempt(answered, detail) chosen_kind(platform, kind, code) body_of(kind, code, main_class, memory) healthy(states)
  read_invokers(client) invoke(client, namespace, action) run_probe(client, values, check_mode)
whisk_registration: >-
  Registration(plan, done, present, error) wanted_of(values, jar) argument_problems(values) jar_problems(jar,
  main_class) wish_problems(values, platform, jar) register(client, values, check_mode) result_of(registration)
whisk_survey: >-
  DEFAULT_PACKAGE web_path(namespace, name) web_status(client, namespace, name) survey(client, values)
zookeeper_files: >-
  IdentityChanged WantedFile(path, before, after, secret) wanted_directories(files, data_log_dir) check_identity(data,
  server_id, configured) wanted_files(zoo_cfg, myid, password_file, given, server_id, members)
zookeeper_fourletter: >-
  NOT_SERVING NotServing NotAllowed ask(host, port, command, timeout) checked(answer, command) parse_mntr(answer)
  parse_srvr(answer) parse_conf(answer)
zookeeper_inventory: >-
  Ports(client, quorum, election) describe_server(name, variables, first_id, ports) repeated(values) problems(servers)
  describe_servers(names, hostvars, first_id, ports)
zookeeper_kazoo: >-
  ConnectionFailed require_kazoo(module) session(hosts, timeout, super_password)
zookeeper_members: >-
  ENSEMBLE_SIZES Member(id, address, quorum_port, election_port, role, client_port) MembershipChange(joining, leaving)
  parse_member(line) parse_members(text) parse_version(text) by_id(members) voters(members) plan_addition(live, wanted)
  plan_removal(live, ids) after(live, change) sizes()
zookeeper_reconfiguration: >-
  ReconfigurationFailed read_membership(client) attempt(client, plan) reconfigure(client, plan, timeout)
zookeeper_server: >-
  PACKAGE_JARS UNIT EXPORTER_UNIT UNIT_DIR RUN_DIR EXPORTER_RUN_DIR Layout(method, preinstalled_home, archive_home,
  conf_dir, data_dir, log_dir, exporter, user) Installation(method, home, installed, classpath, prometheus_provider)
  Data(epoch, blank, id) Configuration(exists, members, member_ids) find_installation(layout) read_data(data_dir,
  log_dir) read_number(path) read_configuration(zoo_cfg) restart_reasons(started_dir, zoo_cfg, unit_file)
  foreign_pids(proc, own_pid) describe(layout, show_unit)
zookeeper_settings: >-
  DYNAMIC_FILE_KEY SUPER_DIGEST_KEY SUPER_USER parse(text) render(settings) as_text(value) super_digest(password)
  masked(settings) differences(running, wanted)
zookeeper_tree: >-
  CHILDREN MEMBER_GROUPS LiveNameNodes TreeClient TreePlan(create, remove) wanted_paths(prefix, count)
  superfluous_roots(prefix, count, top) existing_paths(client, roots) subtree(client, root) live_paths(root, paths,
  ephemeral) make_plan(client, prefix, count, prune) apply_plan(client, plan) KazooTree
zookeeper_view: >-
  SERVING CONDITIONS Address(name, host, port) Server(address, state, detail, id, version, zxid, connections,
  outstanding, znodes, ephemerals, synced_followers, members, members_version) server_from_answers(address, mntr, srvr,
  conf) ask_server(address, timeout) ask_servers(addresses, timeout) restart_order(servers) leaders(servers)
  membership(servers) has_quorum(servers) complaints(servers, condition, must_serve) wait_for(look, condition,
  must_serve, timeout) as_summary(servers)
zookeeper_write: >-
  make_directory(module, path, owner, group, mode) write_file(module, file, owner, group) take_over(module, directory,
  owner, group) set_attributes(module, path, owner, group, mode, changed)

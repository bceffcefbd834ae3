// node testing/make-results.ts CHECKOUT FOLDER [GROUP]: creates small results folders of each kind with the code of a
// checkout. GROUP is rounds (the default), time, membership, live, imports, rules-1, rules-2, no-window, window, study,
// unconverted, networks, described, programs, means, sweeps, bypass, overlay-study, phases, resets, path-names,
// schedules, late-resets, timely-resets, exact-reads, sparse-reads, forgotten, former-sweeps, returns, survivors,
// final-reads, early-topology, common-topology, exact-rollouts, stagger, addresses, scuttlebutt, pictures-1,
// pictures-2, pictures-3, pictures-4, rules-9, rules-10, sweeps-9, rollout-study, end-states, unmeasured, measured, epidemics,
// whole-datagrams, default-mtu, learning, running, underflow, rescaled, file-names, run-graphs, unused-table, unlimited,
// sources-down, sources-up or recorded-needs.
// README.md says what the results prove, and when to add some.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  CHANGED_AFTER_RULES_9,
  CORRECTED,
  CORRECTED_STREAMS,
  EXACT_ROLLOUTS,
  FORMER_STREAMS,
  FORMER_SWEEPS,
  LATE_RESETS,
  LONG_QUIET,
  RANDOM_PHASES,
  RETURNS,
  SCHEDULE,
  SCHEDULED_RESETS,
  SWEEPS_OF_RULES_9,
  UNEQUAL_SWEEPS,
  WITHOUT_HISTOGRAMS,
} from '../src/apps/cli/across-commands/corrected.fixture.ts';
import { moduleFromText } from '../src/simulator/programs/programs.fixture.ts';

/**
 * Older manifests contain the paths of graph and strategy files, so these files are in a folder that no machine uses
 * otherwise.
 */
const STUDY = '/tmp/gossip-study';

const [checkout, folder] = process.argv.slice(2).map((path) => resolve(path));
if (folder === undefined)
  throw new Error('usage: node testing/make-results.ts CHECKOUT FOLDER [GROUP]');

rmSync(STUDY, { recursive: true, force: true });
cpSync(fileURLToPath(new URL('data/results/inputs', import.meta.url)), STUDY, { recursive: true });
try {
  if (process.argv[4] === 'time') makeInTime();
  else if (process.argv[4] === 'membership') makeMembership();
  else if (process.argv[4] === 'live') makeLive();
  else if (process.argv[4] === 'imports') makeWithImports();
  else if (['rules-9', 'rules-10'].includes(process.argv[4]))
    makeCorrected(process.argv[4], CHANGED_AFTER_RULES_9);
  else if (process.argv[4] === 'whole-datagrams') makeWholeDatagrams();
  else if (process.argv[4] === 'default-mtu') makeDefaultMtu();
  else if (process.argv[4] === 'end-states') makeEndStates();
  else if (process.argv[4]?.endsWith('measured')) makeAddedOutcomes(process.argv[4]);
  else if (process.argv[4] === 'epidemics') makeEpidemics();
  else if (process.argv[4] === 'unused-table') makeFromTable('time-unused-table');
  else if (process.argv[4] === 'unlimited')
    makeFromTable('time-unlimited', '--upload', 'unlimited');
  else if (process.argv[4] === 'learning') makeLearning();
  else if (process.argv[4] === 'running') makeRunning();
  else if (['underflow', 'rescaled'].includes(process.argv[4])) makeQuiet(process.argv[4]);
  else if (process.argv[4] === 'recorded-needs') makeWithRecordedNeeds();
  else if (process.argv[4]?.startsWith('sources-')) makeWithNodesDown(process.argv[4]);
  else if (process.argv[4] === 'file-names') makeWithFileNames();
  else if (process.argv[4] === 'run-graphs') makeWithRunGraphs();
  else if (process.argv[4] === 'sweeps-9') makeSweeps(SWEEPS_OF_RULES_9);
  else if (process.argv[4] === 'rollout-study') makeStudy('rollouts.yaml');
  else if (process.argv[4]?.startsWith('rules-')) makeCorrected(process.argv[4], CORRECTED);
  else if (process.argv[4]?.endsWith('window')) makeCorrected(process.argv[4], CORRECTED_STREAMS);
  else if (process.argv[4] === 'study') makeStudy('blocks.yaml');
  else if (process.argv[4] === 'overlay-study') makeStudy('overlays.yaml');
  else if (process.argv[4] === 'unconverted') makeFromNames('unconverted');
  else if (process.argv[4] === 'networks') makeNetworks();
  else if (process.argv[4] === 'described') makeDescribed();
  else if (process.argv[4] === 'programs') await makePrograms();
  else if (process.argv[4] === 'final-reads')
    await makeModule('final-reads', 1, '--read-interval end');
  else if (process.argv[4]?.endsWith('-reads')) await makeModule(process.argv[4], 101);
  else if (process.argv[4]?.endsWith('-topology'))
    await makeModule(process.argv[4], 1, '--read-interval 1min', 'sleepy');
  else if (process.argv[4] === 'means') makeCorrected('means', WITHOUT_HISTOGRAMS);
  else if (process.argv[4] === 'sweeps') makeSweeps(UNEQUAL_SWEEPS);
  else if (process.argv[4] === 'former-sweeps') makeSweeps(FORMER_SWEEPS);
  else if (['returns', 'survivors'].includes(process.argv[4]))
    makeCorrected(process.argv[4], RETURNS);
  else if (process.argv[4] === 'bypass') makeCorrected('bypass', FORMER_STREAMS);
  else if (process.argv[4] === 'phases') makeCorrected('phases', RANDOM_PHASES);
  else if (process.argv[4] === 'resets') makeCorrected('resets', LATE_RESETS);
  else if (process.argv[4] === 'late-resets') makeCorrected('late-resets', SCHEDULED_RESETS);
  else if (process.argv[4] === 'timely-resets') makeCorrected('timely-resets', SCHEDULED_RESETS);
  else if (process.argv[4] === 'path-names') makeWithPathNames();
  else if (process.argv[4] === 'schedules') makeSchedules();
  else if (process.argv[4] === 'exact-rollouts') makeSweeps({ rollouts: EXACT_ROLLOUTS });
  else if (process.argv[4] === 'addresses') makeWithAddresses();
  else if (process.argv[4] === 'scuttlebutt') makeScuttlebutt();
  else if (process.argv[4] === 'stagger') makeStaggered();
  else if (process.argv[4]?.startsWith('pictures-')) makePictures(process.argv[4]);
  else if (process.argv[4] === 'forgotten')
    await makeModule('forgotten', 1, '--restart name=2@1s-2s');
  else makeInRounds();
} finally {
  rmSync(STUDY, { recursive: true });
}

function makeInTime(): void {
  const twice = ['--repetitions', '2'];
  const items = [...twice, '--items', '3'];
  const flood = ['calls.csv', '--protocol', 'flood', '--latency', 'edges', '--items', '3'];
  simulate('time-flood', ...flood, '--loss', '0.1', '--repetitions', '5');
  leaveHalf(join(folder, 'time-flood'), join(folder, 'time-half-finished'));
  const nodes = ['--nodes', '16', '--peers', '8'];
  simulate(
    'time-gossipsub',
    ...nodes,
    ...items,
    '--protocol',
    'gossipsub',
    '--latency',
    'regions',
    '--upload',
    '1Mbit',
  );
  simulate(
    'time-plumtree',
    ...nodes,
    ...items,
    '--protocol',
    'plumtree',
    '--latency',
    '10ms..150ms',
    '--jitter',
    '5ms',
    '--crash',
    '2@4s',
  );
  simulate(
    'time-push-pull',
    '--nodes',
    '16',
    ...twice,
    '--latency',
    'regions.csv',
    '--loss',
    '0.1',
  );
  simulate(
    'time-mean',
    'friends.txt',
    ...twice,
    '--period',
    '100ms',
    '--latency',
    '80ms',
    '--aggregate',
    'mean',
    '--algorithm',
    'default_memory',
  );
  const late = '--slow 2:300ms@1s --pause 2:1s/2s --restart 1@1s-3s --join 3@1s-4s'.split(' ');
  simulate('time-late-nodes', ...nodes, ...items, '--protocol', 'flood', ...late);
  simulate(
    'time-own-protocol',
    'friends.txt',
    ...items,
    '--protocols',
    'protocols',
    '--protocol',
    'announce',
    '--parameter',
    'wait=5ms,1s',
  );
}

function makeMembership(): void {
  const common = ['--nodes', '16', '--repetitions', '2', '--crash', '1@4s', '--loss', '0.05'];
  simulate('time-swim', ...common, '--protocol', 'swim', '--latency', 'regions');
  simulate(
    'time-plumtree-hyparview',
    ...common,
    '--protocol',
    'plumtree+hyparview',
    '--items',
    '3',
  );
}

function makeSchedules(): void {
  simulate('time-schedule', ...SCHEDULE, '--repetitions', '5');
  leaveHalf(join(folder, 'time-schedule'), join(folder, 'time-schedule-half-finished'));
  const rollout = '--rolling-restart all@2s:batch=2:down=3s:wait=2s:leave=true --leave 1@30s';
  simulate(
    'time-rollout',
    ...`--nodes 8 --protocol swim --loss 0.1 --repetitions 2 ${rollout}`.split(' '),
  );
}

function makeStaggered(): void {
  const rollout = '--rolling-restart all@2s:batch=25%:wait=2s:leave=true:grace=0s';
  const flags = `--nodes 9 --protocol swim --repetitions 2 --join 1@1s:contact=0 ${rollout}`;
  simulate('time-stagger', ...flags.split(' '));
}

/** These also have optional parameters and a peak counter. */
function makeWithAddresses(): void {
  const flags =
    '--nodes 6 --protocol swim --preset alertmanager --parameter broadcastQueue=4 --parameter pruneInterval=1s --items 30 --item-interval 20ms --restart 1@1s-2s:address=new --repetitions 2';
  simulate('time-addresses', ...`${flags} --parameter randomNames=true,false`.split(' '));
  simulate(
    'live-addresses',
    ...`${flags} --live --on processes --processes 2 --latency 20ms --warm-up 1s --duration 4s`.split(
      ' ',
    ),
  );
}

/** These record how runs end and what nodes hold. The live trace has items that a restarted node merges again. */
function makeEndStates(): void {
  const flags =
    '--nodes 6 --protocol swim --preset mimir --items 4 --item-interval 200ms --restart 1@1s-2s --join 1@1s --repetitions 2';
  const live = '--live --on processes --processes 2 --latency 20ms --warm-up 1s --duration 4s';
  simulate('time-end-states', ...`${flags} --partition 0.5@10s-130s`.split(' '));
  simulate('live-end-states', ...`${flags} ${live}`.split(' '));
}

/**
 * Writes a rumor, a mean and a disconnected graph in rounds. The group `unmeasured` is for a version without `traffic`,
 * `mean_error` or, on that graph, `reached`.
 */
function makeAddedOutcomes(group: string): void {
  const flags = 'friends.txt --protocol push --repetitions 5';
  const rumor = `${group}-rumor`;
  simulate(rumor, ...`${flags} --start source --history summaries`.split(' '));
  simulate(`${group}-mean`, ...`${flags} --aggregate mean --history none`.split(' '));
  const split = 'islands.txt --connect none --start source --redraw run --repetitions 5';
  simulate(`${group}-reach`, ...`${split} --history none`.split(' '));
  if (group === 'unmeasured')
    leaveHalf(join(folder, rumor), join(folder, `${rumor}-half-finished`));
}

function makeEpidemics(): void {
  const flags = 'friends.txt --beta 0.5 --repetitions 5 --history none --protocol';
  simulate('sir', ...`${flags} sir --gamma 0.3 --loss 0.2 --crash 1@2`.split(' '));
  simulate('si', ...`${flags} si`.split(' '));
  simulate('cascade', ...`${flags} cascade --sources 2`.split(' '));
}

function makeLearning(): void {
  const flags =
    'friends.txt --aggregate mean --redraw run --repetitions 5 --history none --algorithm';
  simulate('overdue', ...`${flags} overdue --loss 0.3 --parameter patience=0.4,0.7`.split(' '));
  simulate('overdue-reach', ...`${flags} overdue_reach --partition 0.5@1-20`.split(' '));
  simulate('overdue-betweenness', ...`${flags} overdue_betweenness --fan-out 2`.split(' '));
  simulate('timetable', ...`${flags} timetable`.split(' '));
}

/** Versions that did not rescale the weights of complex memory wrote the group `underflow`. */
function makeQuiet(group: string): void {
  for (const [name, flags] of Object.entries(LONG_QUIET))
    simulate(`${group}-${name}`, 'friends.txt', ...flags.split(' '));
}

/** From rules 11 on, which wrote the group `sources-up`, these faults spare the source. */
function makeWithNodesDown(group: string): void {
  const rumor = 'friends.txt --start source --crash 0.4@1 --repetitions 12 --history none';
  simulate(`${group}-named`, ...`${rumor} --source max-degree`.split(' '));
  simulate(`${group}-drawn`, ...rumor.split(' '));
  const flood = '--nodes 6 --protocol flood --items 2 --source 0 --crash 0.5@0s --repetitions 3';
  simulate(`time-${group}`, ...flood.split(' '));
}

function makeWithRecordedNeeds(): void {
  const flags =
    'friends.txt --strategies strategies --algorithm quiet_first --repetitions 3 --history none';
  simulate('recorded-needs', ...flags.split(' '));
}

function makeRunning(): void {
  const flags = 'friends.txt --repetitions 5 --history none --algorithm';
  const mean = '--aggregate mean --redraw run';
  simulate('untold', ...`${flags} untold ${mean} --loss 0.3`.split(' '));
  simulate('untold-betweenness', ...`${flags} untold_betweenness ${mean} --fan-out 2`.split(' '));
  const faults = '--running-for 20 --start source --crash 1@1 --loss 0.2';
  simulate('running-faults', ...`${flags} untold ${faults}`.split(' '));
  leaveHalf(join(folder, 'running-faults'), join(folder, 'running-faults-half-finished'));
  simulate(
    'running-mean',
    ...`${flags} default_complex_memory ${mean} --running-for 20`.split(' '),
  );
  simulate('running-cold', ...`${flags} default ${mean} --running-for 0`.split(' '));
}

/** These also have an MTU: the protocol's default, none, and one that splits every digest. */
function makeScuttlebutt(): void {
  const flags =
    '--nodes 6 --protocol scuttlebutt --repetitions 2 --items 3 --loss 0.1 --leave 1@1s-3s --crash 1@1s';
  const live =
    '--live --on processes --processes 2 --latency 20ms --warm-up 1s --duration 4s --item-interval 500ms';
  simulate('time-chitchat', ...`${flags} --mtu none --parameter deadGrace=20s`.split(' '));
  simulate('time-fragments', ...`${flags} --mtu 200B`.split(' '));
  simulate('time-cassandra', ...`${flags} --preset cassandra`.split(' '));
  simulate('live-scuttlebutt', ...`${flags} ${live}`.split(' '));
}

/** Commit 9968cb67 had no default MTU, and no limit on the size of datagrams. */
function makeWholeDatagrams(): void {
  const flags = '--nodes 4 --latency 10ms --loss 0.02 --repetitions 2 --item-size 70kB';
  simulate('time-whole-datagrams', ...flags.split(' '));
  simulate('time-oversized-datagrams', ...`${flags} --mtu 1500B`.split(' '));
}

function makeDefaultMtu(): void {
  const flags = '--nodes 4 --latency 10ms --loss 0.02 --repetitions 2 --item-size';
  simulate('time-default-mtu', ...`${flags} 60kB`.split(' '));
  simulate('time-no-mtu', ...`${flags} 70kB --mtu none`.split(' '));
}

function makeLive(): void {
  const live = (flags: string) =>
    `--nodes 10 --live --on processes --processes 2 ${flags}`.split(' ');
  const flood = '--protocol flood --peers 4 --items 3 --item-interval 100ms --duration 500ms';
  simulate('live-flood', ...live(`${flood} --latency 20ms --crash 1@150ms --repetitions 5`));
  leaveHalf(join(folder, 'live-flood'), join(folder, 'live-half-finished'));
  simulate('live-mean', ...live('--aggregate mean --period 50ms --duration 3s --repetitions 2'));
  const swim = '--protocol swim --preset local --latency 10ms --warm-up 1s --duration 8s';
  simulate('live-swim', ...live(`${swim} --crash 1@1s --repetitions 2`));
}

/** Versions that did not record the imports of custom code wrote these. */
function makeWithImports(): void {
  const common = ['friends.txt', '--repetitions', '2', '--history', 'none'];
  const strategy = ['--strategies', 'strategies', '--algorithm', 'first_heavy'];
  const protocol = ['--protocols', 'protocols', '--protocol', 'few', '--items', '3'];
  simulate('unrecorded-imports', ...common, ...strategy);
  simulate('time-unrecorded-imports', ...common, ...protocol);
}

/** Its manifest has no paths, and the module that the strategy imports from another folder is not copied. */
function makeWithFileNames(): void {
  const strategy = ['--strategies', 'strategies', '--algorithm', 'first_heavy'];
  simulate(
    'file-names',
    join(STUDY, 'friends.txt'),
    ...strategy,
    '--repetitions',
    '2',
    '--history',
    'none',
  );
}

/** Writes runs that each draw their graph. With 2 peers, most draws are several rings that must be joined. */
function makeWithRunGraphs(): void {
  const flood = '--nodes 16 --protocol flood --latency regions --items 3 --repetitions 5';
  const whole = join(folder, 'time-run-graphs');
  simulate('time-run-graphs', ...`${flood} --peers 4`.split(' '));
  leaveHalf(whole, `${whole}-half-finished`);
  simulate('time-run-graphs-rings', ...`${flood} --peers 2`.split(' '));
}

function makeCorrected(group: string, commands: typeof CORRECTED): void {
  for (const [name, flags] of Object.entries(commands)) {
    simulate(`time-${group}-${name}`, ...flags.split(' '), '--protocols', 'protocols');
  }
}

/** Versions that neither converted the latencies of edges nor placed nodes by their names wrote the group `unconverted`. */
function makeFromNames(group: string): void {
  const flood = 'pings.csv --protocol flood --items 2 --repetitions 2 --latency'.split(' ');
  simulate(`time-${group}-edges`, ...flood, 'edges:rtt_ms');
  simulate(`time-${group}-sites`, ...flood, 'sites.csv');
}

function makeNetworks(): void {
  makeFromNames('converted');
  const groups = '--node-table groups.csv --repetitions 2 --latency regions --upload nodes';
  const flood = `${groups} --protocol flood --items 3 --source class=home --crash name=dc-2@1s`;
  simulate('time-node-table', ...flood.split(' '));
  const cut = '--partition region=east-us:inbound:datagrams:name!=home-1@1s-9s --duration 20s';
  simulate('time-selections', ...`${groups} --protocol swim ${cut}`.split(' '));
  const sites = [...Array(101).keys()];
  const rows = sites.map((from) => `${sites.map((to) => Math.abs(from - to))}\n`);
  writeFileSync(join(STUDY, 'line.csv'), rows.join(''));
  simulate(
    'time-packed',
    ...'--nodes 8 --protocol flood --repetitions 2 --latency line.csv'.split(' '),
  );
}

function makeDescribed(): void {
  const flags = 'friends.txt --protocols protocols --protocol described --preset slow';
  simulate('time-described', ...`${flags} --items 2 --repetitions 2`.split(' '));
}

/** Binaries are not committed, so this removes the copy of the module. The tests assemble it again from its text. */
async function makePrograms(): Promise<void> {
  await makeModule('module', 1);
  const common = '--nodes 4 --latency 10ms..50ms --items 1 --repetitions 2 --protocol';
  const live = '--live --on processes --processes 1 --duration 1s';
  simulate('executable', ...`${common} programs/chain ${live}`.split(' '));
}

async function makeModule(name: string, items: number, more = '', module = 'ring'): Promise<void> {
  const text = readFileSync(join(STUDY, `programs/${module}.wat`), 'utf8');
  writeFileSync(join(STUDY, `programs/${module}.wasm`), await moduleFromText(text));
  const flags = `--nodes 4 --latency 10ms..50ms --items ${items} --repetitions 2 --protocol programs/${module}.wasm ${more}`;
  simulate(name, ...flags.trim().split(' '));
  const [simulation] = readdirSync(join(folder, name));
  rmSync(join(folder, name, simulation, '_gossip/_protocols'), { recursive: true });
}

function makeSweeps(commands: typeof CORRECTED): void {
  for (const [name, flags] of Object.entries(commands)) simulate(name, ...flags.split(' '));
}

function makeStudy(file: string): void {
  const args = [join(checkout, 'bin/gossip.js'), 'study', file, '--results', folder];
  execFileSync(process.execPath, args, { cwd: STUDY });
}

/** A backslash in the name of a file has the effect on Linux that a path had on Windows. */
function makeWithPathNames(): void {
  cpSync(join(STUDY, 'friends.txt'), join(STUDY, 'data\\friends.txt'));
  makeStudy('path-names.yaml');
}

function makeInRounds(): void {
  const five = ['friends.txt', '--repetitions', '5'];
  const friends = ['friends.txt', '--repetitions', '3'];
  simulate('finished', 'villages.yaml');
  simulate(
    'without-histories',
    ...friends,
    '--history',
    'none',
    '--start',
    'source',
    '--source',
    'eve',
  );
  simulate('changes', ...friends, '--history', 'changes', '--aggregate', 'mean', '--redraw', 'run');
  simulate(
    'own-strategy',
    ...friends,
    '--strategies',
    'strategies',
    '--algorithm',
    'quiet_first',
    '--parameter',
    'power=1,2',
  );
  simulate('own-values', ...friends, '--history', 'none', '--values', 'values.csv');
  simulate('sources', ...friends, '--history', 'none', '--start', 'source', '--source', 'eve,ann');
  const islands = ['islands.txt', '--repetitions', '3', '--history', 'none'];
  simulate('largest-part', ...islands);
  simulate('joined-parts', ...islands, '--connect', 'edges');
  simulate(
    'weights',
    'calls.csv',
    '--repetitions',
    '3',
    '--history',
    'none',
    '--algorithm',
    'edge_weighted',
  );
  simulate('processes', ...friends, '--on', 'processes', '--processes', '2');
  simulate('whole', ...five, '--algorithm', 'default_complex_memory');
  leaveHalf(join(folder, 'whole'), join(folder, 'half-finished'));
  // Versions without the rule for cut-off runs wrote crashes and crashes-half-finished; one with it wrote cut-off.
  const crashes = [...five, '--crash', '2@1', '--max-rounds', '12', '--history', 'changes'];
  simulate('crashes', ...crashes);
  leaveHalf(join(folder, 'crashes'), join(folder, 'crashes-half-finished'));
  simulate('cut-off', ...crashes);
  published(join(folder, 'published'));
}

/** Writes two runs with pictures, and a copy whose runner was killed between the GIF and the PNG of the second run. */
function makePictures(group: string): void {
  const name = group.replace('pictures', 'style');
  simulate(name, 'friends.txt', '--values', 'values.csv', '--repetitions', '2', '--visualize');
  const unwritten = /runs\.csv$|averaged_result\.json$|run-2\/.*(\.png|_run\.json)$/;
  leaveHalf(join(folder, name), join(folder, `${name}-half-finished`), unwritten);
}

/** Floods the nodes of a table that has regions and uploads. */
function makeFromTable(name: string, ...flags: string[]): void {
  const flood = '--node-table groups.csv --protocol flood --items 1 --repetitions 2';
  simulate(name, ...flood.split(' '), ...flags);
}

/** Runs a simulation into its own folder. */
function simulate(name: string, ...args: string[]): void {
  const results = join(folder, name);
  rmSync(results, { recursive: true, force: true });
  const command = [join(checkout, 'bin/gossip.js'), 'run', ...args, '--seed', '7'];
  const { status, stderr } = spawnSync(process.execPath, [...command, '--results', results], {
    cwd: STUDY,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`${name}: exit code ${status}\n${stderr}`);
}

/**
 * Copies results in the state that a runner leaves if it is killed.
 *
 * @param unwritten matches the missing paths. By default, the runner was writing the third of five runs.
 */
function leaveHalf(
  whole: string,
  results: string,
  unwritten = /runs(\.csv|-[345]-[345]\.jsonl)$|averaged_result\.json$|run-[45]$|run-3\/.*(summary|_run)\.json$/,
): void {
  rmSync(results, { recursive: true, force: true });
  cpSync(whole, results, { recursive: true });
  const paths = readdirSync(results, { recursive: true, encoding: 'utf8' });
  for (const path of paths.filter((name) => unwritten.test(name))) {
    rmSync(join(results, path), { recursive: true, force: true });
  }
}

/** Writes results of the published system, which we did not create. */
function published(results: string): void {
  const objects = new URL('../src/simulator/results/fixtures/', import.meta.url);
  rmSync(results, { recursive: true, force: true });
  for (const run of [1, 2]) {
    const to = join(
      results,
      'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211/holme-n10/exec-1',
      `run-${run}`,
    );
    mkdirSync(to, { recursive: true });
    for (const name of ['summary', 'node_value_history']) {
      const from = new URL(`sim-wf_${name}.json.txt`, objects);
      cpSync(fileURLToPath(from), join(to, `sim-wf_${name}.json`));
    }
  }
}

import { readdirSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseAllDocuments } from 'yaml';
import { memoryStorage } from '../../../../../analysis/results/storage.fixture.ts';
import { gossip, inFolder, KARATE } from '../../../../cli/command.fixture.ts';
import { accepted, checkedFiles } from '../../../server/jobs/admission.ts';
import { file } from '../../../server/jobs/jobs.fixture.ts';
import { prepare } from '../../../server/jobs/prepare.ts';
import { reader } from '../../../server/stored/reading.fixture.ts';
import { findApplicable, parseOffer } from './applicable.ts';
import { formatCommand } from './command.ts';
import { FORM_FILE, parseForm } from './form.ts';
import { extractServerProblems, findFormField } from './problems.ts';
import { QUESTIONS, withQuestion } from './questions.ts';
import { appendExample, EXAMPLE_ENTRIES } from './schedule.ts';
import { createFormSettings } from './settings.ts';

const offer = parseOffer(await reader(memoryStorage().storage).listStrategies({}));

const formOf = (query: string) => parseForm(new URLSearchParams(query));
const made = (form) => createFormSettings(form, findApplicable(form, offer));
const flagsOf = (query: string) => made(formOf(query)).flags.join(' ');
const fieldsOf = (query: string) => Object.keys(findApplicable(formOf(query), offer).fields);

const FLOOD = 'graph=none&nodes=10&protocol=flood&items=1';
const RESTART = '- restart: {count: 1, from: 1s, until: 2s}';

const TABLES = {
  'sites.csv': 'from,to,rtt_ms\nann,bob,40\nann,cy,100\nbob,cy,70\n',
  'nodes.csv': 'class,count,upload\nhome,6,20Mbit\noffice,4,1Gbit\n',
};

/** Returns the folders of the simulations that the server would start for a form. */
async function check(form) {
  const { settings, yaml, problems } = made(form);
  assert.equal(problems, []);
  const prepared = await prepare({
    settings: JSON.stringify(settings),
    files: checkedFiles(yaml ? [file(FORM_FILE, yaml)] : []),
    examples: form.graph.kind === 'example' ? [form.graph.name] : [],
    tables: checkedFiles(Object.entries(TABLES).map(([name, text]) => file(name, text))),
    graphs: [],
    strategies: [],
    protocols: [],
    jobs: 1,
  });
  return accepted(prepared)
    .simulations.map(({ folder }) => folder)
    .sort();
}

for (const query of [
  'graph=example/karate&algorithm=default&algorithm=weighted_factor&parameter.factor=1.5 2&parameter.favor=outside&name=mine',
  'graph=example/karate&algorithm=all&parameter.factor=2',
  'graph=example/karate&protocol=sir&beta=0.1,0.2&gamma=0.4&source=3&algorithm=all&fanOut=2&start=random&aggregate=mean&schedule=ascending&latency=5ms&interest.k=2&until.fixed=3',
  'graph=example/karate&protocol=push-pull,sir,si,cascade&beta=0.2&gamma=0.4&fanOut=2&algorithm=default_memory&sources=2',
  'graph=generated/grid/rows=3,columns=3&protocol=cascade&beta=0.2&gamma=0.4&faults.loss=0.1&control=yes',
  'graph=generated/grid/rows=3,columns=3&algorithm=all&algorithm=community_label_propagation',
  'graph=none&nodes=10&protocol=plumtree%2Bhyparview,gossipsub,swim,push&items=1',
  'graph=example/karate&start=source&source=3,4&faults.loss=0, 0.1&faults.crash.share=0.1&faults.crash.at=2&until.fixed=4',
  'graph=example/karate&start=source&interest.k=2&faults.churn.session.mean=5&faults.churn.pause.mean=1,2&faults.loss=0.1&control=yes',
  'graph=generated/grid/rows=3,columns=3&schedule=asynchronous&clock.rate=degree&aggregate=mean&tolerance=0.1',
  'graph=none&nodes=10&protocol=flood,gossipsub&latency=sites.csv, 20 ms, regions:east-us,west-europe&parameter.d=4,6&items=1',
  'graph=none&nodes=10&protocol=flood&items=1&faults.crash.count=1&faults.crash.rate=1 %25&faults.loss=7%25',
  'graph=none&nodeTable=nodes.csv&protocol=swim&preset=lan,wan&faults.crash.where=class=home&faults.crash.at=1s&duration=3s&faults.slow.share=1&faults.slow.delay=5ms',
  `${FLOOD}&faults.rollingRestart.at=1s&faults.rollingRestart.batch=3,25 %25&faults.rollingRestart.stagger=0s&faults.rollingRestart.address=same`,
  `${FLOOD}&faults.crash.count=1&faults.crash.at=1s&faults.crash.until=2s,3s&faults.leave.count=1&faults.leave.at=1s&faults.leave.grace=1s,2s`,
  `${FLOOD}&faults.rollingRestart.at=1s&faults.rollingRestart.batch=2,5&faults.rollingRestart.leave=true&faults.rollingRestart.wait=1s`,
  `${FLOOD}&faults.schedule=${RESTART}`,
  `${FLOOD}&faults.loss=0.1&faults.schedule=${RESTART}\n- loss: {probability: [0, 0.3], from: 1s}\n${RESTART.replace('1s', '0s')}`,
  `${FLOOD}&faults.schedule=${RESTART.replace('1,', '0..2,')}\n- crash: {nodes: [1, 2], at: 1s}&control=yes`,
  `${FLOOD}&faults.schedule=${RESTART}&faults.restart.count=2&faults.restart.from=1s&faults.restart.until=3s`,
]) {
  test(`the form and its command give the same simulations: ${query.replaceAll('\n', ' ')}`, () =>
    inFolder(TABLES, async (folder) => {
      const form = formOf(`${query}&seed=1&repetitions=1`);
      const { flags, yaml } = made(form);
      await writeFile(join(folder, FORM_FILE), yaml);
      const files = [
        form.graph.kind === 'example' && KARATE,
        yaml && join(folder, FORM_FILE),
      ].filter(Boolean);
      const args = flags.map((flag) => flag.replace(/^\w+\.csv/, (name) => join(folder, name)));
      const { code, stderr } = await gossip(
        'run',
        ...files,
        ...args,
        // Only the folders matter, and this format needs no comparison.
        '--format=csv',
        '--results',
        join(folder, 'results'),
      );
      assert.is(code, 0, stderr);
      // The id at the end of a folder's name is the hash of all its settings. A listed table is named by its path,
      // and flags sort a schedule by kind.
      const ids = (folders) =>
        folders.map((name) => (/sites.csv|- loss/.test(query) ? name.slice(-8) : name)).sort();
      assert.equal(ids(await check(form)), ids(readdirSync(join(folder, 'results'))));
    }));
}

test('the server accepts each question', async () => {
  for (const question of QUESTIONS) {
    const form = formOf(question.fields.protocol ? 'graph=none' : 'graph=example/karate');
    const filled = { ...form, ...withQuestion(form, question) };
    filled.fields.nodes = '30';
    assert.ok((await check(filled)).length > 0, question.title);
  }
});

test('offers only the fields that apply', () => {
  const cases = {
    'graph=file/g': [
      ['latency', 'fanOut', 'connect', 'until.fixed'],
      ['nodes', 'jitter', 'items', 'source', 'tolerance', 'faults.slow.delay'],
    ],
    'graph=file/g&start=source&aggregate=mean': [['source', 'tolerance'], ['clock.rate']],
    'graph=file/g&latency=a.csv': [
      ['period', 'jitter', 'roundTrip', 'faults.slow.delay'],
      ['items', 'until.fixed', 'live'],
    ],
    'graph=none&protocol=flood': [
      ['nodes', 'peers', 'items', 'source'],
      ['fanOut', 'start', 'preset', 'connect', 'roundTrip'],
    ],
    'graph=none&protocol=swim': [['preset'], ['peers', 'period']],
  };
  for (const [query, [shown, hidden]] of Object.entries(cases))
    assert.equal(
      [...shown, ...hidden].filter((field) => fieldsOf(query).includes(field)),
      shown,
      query,
    );
});

test('omits values that have no effect', () => {
  assert.is(
    flagsOf('graph=file/g&source=3&tolerance=0.1&items=3&parameter.factor=2&parameter.d=4'),
    '--algorithm default',
  );
  assert.is(
    flagsOf('graph=none&protocol=flood&algorithm=default_memory&fanOut=2'),
    '--protocol flood',
  );
});

test('assigns problems to fields', () => {
  const problemsOf = (query: string) => made(formOf(query)).problems.map(findFormField);
  assert.equal(problemsOf('algorithm=default'), ['graph']);
  assert.equal(problemsOf('graph=file/g&repetitions=0&seed=-1&start=middle'), [
    'repetitions',
    'start',
    'seed',
  ]);
  assert.equal(problemsOf('graph=file/g&name=Not a name'), ['name']);
  assert.equal(problemsOf('graph=file/g&faults.crash.at=soon'), ['faults.crash.at']);
  assert.equal(
    problemsOf('graph=file/g&algorithm=weighted_factor&parameter.factor=0&parameter.favor=x'),
    ['parameter.factor', 'parameter.favor'],
  );
  const list = Array.from({ length: 17 }, (_, at) => at + 1);
  assert.equal(problemsOf(`graph=file/g&fanOut=${list}&seed=${list}`), ['fanOut']);
});

test('keeps a single fault beside an entry of its kind, which a flag would replace', () => {
  const single = 'faults.crash.count=2&faults.crash.at=1s';
  const { yaml, flags } = made(
    formOf(`${FLOOD}&${single}&faults.schedule=- crash: {count: 1, at: 2s}`),
  );
  const { crash, schedule } = parseAllDocuments(yaml)[0].toJS().spec.faults;
  assert.equal([crash.count, schedule.length, flags.includes('--crash')], [2, 1, false]);
});

test('shows a problem in the schedule at its control, and names the entry', async () => {
  const problemOf = async (text: string) => {
    const form = formOf(`${FLOOD}&faults.schedule=${encodeURIComponent(text)}`);
    const [
      problem = await check(form).then(
        assert.unreachable,
        (error) => extractServerProblems(error)[0],
      ),
    ] = made(form).problems;
    assert.is(findFormField(problem), 'faults.schedule', text);
    return problem.text;
  };
  for (const [text, expected] of [
    ['- restart: {count: 1', /not valid YAML: .* line 1/],
    ['- &a {crash: {count: 1, at: 1s}}\n- *a', /not valid YAML/],
    ['restart: 1', /must be a list of faults/],
    [`${RESTART}\n- reboot: {}`, /^entry 2 of the schedule has no field "reboot"/],
    [`${RESTART}\n- restart: {count: 1, from: 3s}`, /^"restart.until" in .*from: 3s/],
    // Only the server finds these, after it has dropped the entry of size 0.
    [
      `${RESTART.replace('1,', '0,')}\n- restart: {count: 1, from: 5s, until: 4s}`,
      /^"restart.until" in .*from: 5s.*: the end/,
    ],
    ['- crash: {count: 2}', /^"crash" in .*count: 2.* add "crash.at" or "crash.rate"$/],
    ['- crash: {count: 2, at: 3}', /"crash.at" in .*count: 2/],
    ['- crash: {count: 11, at: 3s}', /^"crash.count" in .*count: 11/],
    ['- crash: {nodes: x, at: 3s}', /^"crash.nodes" in .*at: 3s/],
  ] as const) {
    const problem = await problemOf(text);
    assert.match(problem, expected, problem);
  }
});

test('the server accepts the example of each kind of fault in a schedule', async () => {
  const text = Object.keys(EXAMPLE_ENTRIES).reduce(appendExample, '');
  assert.is(
    (await check(formOf(`graph=none&nodes=10&protocol=swim&faults.schedule=${text}`))).length,
    1,
  );
});

test('escapes hostile names in YAML and in commands', () => {
  const hostile = '$(rm -rf ~); <img src=x>\n---\nkind: Graph # "\'\u202e';
  const query = new URLSearchParams({ graph: `file/${hostile}`, 'interest.k': '2' });
  const documents = parseAllDocuments(made(formOf(`${query}`)).yaml);
  assert.is(documents.length, 1);
  assert.is(documents[0].toJS().spec.graphSelector.matchLabels.name, hostile);
  assert.is(
    formatCommand('run', ['a b.yaml', '$(x)'], ['--source', "it's"]),
    "gossip run 'a b.yaml' '$(x)' --source 'it'\\''s'",
  );
});

test('beta and gamma reach only the protocols that take them', () => {
  const flags = (protocol: string) =>
    flagsOf(`graph=example/karate&beta=0.2&gamma=0.4&protocol=${protocol}`);
  assert.is(flags('sir'), '--protocol sir --beta 0.2 --gamma 0.4');
  assert.is(flags('si'), '--protocol si --beta 0.2');
  for (const protocol of ['push', 'flood']) assert.not.match(flags(protocol), /beta|gamma/);
});

test.run();

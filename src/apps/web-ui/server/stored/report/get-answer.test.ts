import { Code } from '@connectrpc/connect';
import { parseHTML } from 'linkedom';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { conclusionsOf, tablesOf } from '../../../../../analysis/compare/answer.fixture.ts';
import { buildCompletedSamples, compare } from '../../../../../analysis/compare/index.ts';
import { memoryStorage, ownObjects } from '../../../../../analysis/results/storage.fixture.ts';
import { slow } from '../../../../../base/slow.fixture.ts';
import { graphFromEdges } from '../../../../../graph/index.ts';
import type { Storage } from '../../../../../storage/index.ts';
import { gossip } from '../../../../cli/command.fixture.ts';
import { inResults, karate, reader, refused, runInto } from '../reading.fixture.ts';
import { reportOf } from './report.fixture.ts';

/** The web UI names a control where the command names a flag. */
const withLabels = (texts) =>
  texts.map((text) => text.replace('--redraw run', '"Draw at random for each: run"'));

/** Runs 18 simulations, which are more than a ranking can have. */
async function runSweep(storage: Storage) {
  const simulated = [];
  for (const protocol of ['push', 'pull']) {
    for (const fanOut of [1, 2, 3]) {
      for (const loss of [0.1, 0.2, 0.4])
        simulated.push(
          await runInto(storage, 'default', { spec: { protocol, fanOut, faults: { loss } } }),
        );
    }
  }
  return {
    samples: simulated.flatMap(buildCompletedSamples),
    contestants: simulated.map(({ plan: { folder } }) => ({ folder })),
  };
}

slow(test)(
  'a trend has the defaults, answer and table of gossip compare, and its report follows it',
  () =>
    inResults(async (storage) => {
      const { samples, contestants } = await runSweep(storage);
      const client = reader(storage);
      const reported = await client.getTrend({ contestants: [...contestants, contestants[0]] });
      const expected = compare(samples, { outcome: 'rounds' });
      assert.equal([reported.question!.outcome, reported.question!.by], ['rounds', 'loss']);
      assert.equal(reported.answer, withLabels(conclusionsOf(expected)));
      assert.match(reported.answer.at(-1), 'has the best ratio');
      assert.equal(
        reported.table!.rows.map(({ cells }) => cells),
        tablesOf(expected)[0].rows,
      );
      assert.is(reported.figure!.title, 'Mean rounds by loss');
      assert.equal(
        reported.variables.map(({ name }) => name),
        ['protocol', 'fan_out', 'loss'],
      );
      const outcomes = new Map(reported.outcomes.map(({ name, isShare }) => [name, isShare]));
      assert.equal(
        ['messages', 'reached_all', 'time50'].map((name) => outcomes.get(name)),
        [false, true, undefined],
      );
      assert.not.ok(reported.hasSeveralGraphs);

      const question = { outcome: 'messages:p90', by: 'fanOut', panels: ['protocol'] };
      const other = await client.getTrend({ contestants, question, withoutFigure: true });
      assert.equal(
        [other.answer, other.figure],
        [withLabels(conclusionsOf(compare(samples, question))), undefined],
      );
      const { document } = parseHTML((await client.getReport({ contestants, question })).html);
      assert.match(
        document.querySelector('.answer')!.textContent!,
        '90 % quantile of number of messages',
      );
      assert.is(
        document.querySelector('pre')!.textContent,
        `gossip compare ${contestants.map(({ folder }) => `RESULTS/${folder}`).join(' ')} --outcome messages:p90 --by fanOut --panels protocol --report report.html`,
      );

      // The answer of a ranking describes its rows, even if a fault varies.
      const few = contestants.slice(0, 2).map(({ folder }) => ({ folder, graph: 'karate' }));
      const ranking = await client.compareSimulations({ contestants: few });
      assert.match(ranking.answer[0], 'rounds is 27.00 with loss 0.1 and 28.67 with loss 0.2');
      assert.match(ranking.caption.join(' '), 'rounds: mean number of rounds');
      const { html } = await client.getReport({ contestants: few, question: { by: 'loss' } });
      assert.match(
        parseHTML(html).document.querySelector('pre')!.textContent!,
        /#\/compare\?with=.*&outcome=rounds&by=loss'$/,
      );
    }),
);

test('an answer about timed runs is that of gossip compare, and so is its report', () =>
  inResults(async (storage) => {
    const flags =
      '--nodes 20 --protocol flood,gossipsub --loss 0,0.05 --items 2 --repetitions 6 --seed 1';
    await gossip('run', ...flags.split(' '), '--format=csv', '--results', storage.describe());
    const client = reader(storage);
    const contestants = (await client.listSimulations({})).timed.map(({ folder }) => ({ folder }));
    for (const [request, args] of [
      [{}, []],
      [{ details: true, require: ['p99_ms<=900'] }, ['--details', '--require', 'p99_ms<=900']],
      [{ detailsUpTo: 4 }, ['--details']],
      [{ detailsUpTo: 3 }, []],
      [{ question: { outcome: 'duplicates' } }, ['--outcome', 'duplicates']],
    ]) {
      const { answers, executions, outcomes } = await client.getAnswer({
        contestants,
        ...request,
        withoutFigures: true,
      });
      const { stdout } = await gossip('compare', storage.describe(), ...args, '--format', 'json');
      const { headline, tables } = JSON.parse(stdout).answer;
      const answer = JSON.parse(answers[0]);
      assert.equal([answer.headline, answer.tables, executions.length], [headline, tables, 4]);
      const report = await reportOf(storage, { answerTo: { contestants, ...request } });
      const paragraphs = parseHTML(report.html).document.querySelectorAll('.answer p');
      assert.equal(
        Array.from(paragraphs, ({ textContent }) => textContent.replaceAll('\u00a0', ' ')),
        headline,
      );
      const pooled = new Map(outcomes.map(({ name, isPooled }) => [name, isPooled]));
      assert.equal([pooled.get('delivery_p99_ms'), pooled.get('p99_ms')], [true, false]);
    }
    const { html } = await reportOf(storage, {
      answerTo: { contestants, require: ['p99_ms<=900'], detailsUpTo: 4 },
    });
    assert.match(
      parseHTML(html).document.querySelector('pre').textContent,
      "--details --require 'p99_ms<=900' --report",
    );
    assert.match(
      await refused(client.getAnswer({ contestants, require: ['p99'] }), Code.InvalidArgument),
      /^"Find the cheapest setting with: p99": /,
    );
    const limits = Array.from({ length: 17 }, (_, index) => `p99_ms<=${900 + index}`);
    assert.match(
      await refused(client.getAnswer({ contestants, require: limits }), Code.InvalidArgument),
      /at most 16 requirements/,
    );
    const { answers } = await client.getAnswer({ contestants, require: limits.slice(1) });
    assert.match(answers[0], 'p99_ms<=916');
  }));

test('draws against a measure of the graphs', () =>
  inResults(async (storage) => {
    const club = await karate();
    const nodes = Uint32Array.from({ length: 34 }, (_, node) => node);
    const ring = graphFromEdges(
      34,
      nodes,
      nodes.map((node) => (node + 1) % 34),
    );
    const graphs = [club, { ...club, name: 'ring', graph: ring, adjacencyText: null }];
    const { plan } = await runInto(storage, 'default', { graphs });
    const reported = await reader(storage).getTrend({
      contestants: [{ folder: plan.folder }],
      question: { by: 'diameter' },
    });
    assert.ok(reported.hasSeveralGraphs);
    assert.equal(reported.table!.head, ['diameter 5', 'diameter 17']);
  }));

test('refuses what the runs cannot answer, and names the field', async () => {
  const { folder, objects } = ownObjects('own', ['a'], 2);
  const client = reader(memoryStorage(objects).storage);
  const contestants = [{ folder }];
  const refusals: [Parameters<typeof client.getTrend>[0], Code, RegExp][] = [
    [{}, Code.InvalidArgument, /0 entries\. Use 1 to 500/],
    [
      { contestants: Array(501).fill({ folder }) },
      Code.InvalidArgument,
      /the list has 501 entries/,
    ],
    [{ contestants: [{ folder: 'other' }] }, Code.NotFound, /"other"/],
    [
      { contestants, question: { outcome: 'ronds' } },
      Code.InvalidArgument,
      /^"Outcome: ronds": .*use rounds$/,
    ],
    [
      { contestants, question: { by: 'loss' } },
      Code.InvalidArgument,
      /^"Against: loss": .*all runs have/,
    ],
  ];
  for (const [request, code, words] of refusals)
    assert.match(await refused(client.getTrend(request), code), words);
});

test('a graph without an execution selects all executions on that graph', () =>
  inResults(async (storage) => {
    const { plan } = await runInto(storage, 'weighted_factor', { spec: { factor: [2, 3] } });
    const contestants = [{ folder: plan.folder, graph: 'karate' }];
    const { executions } = await reader(storage).getAnswer({ contestants, withoutFigures: true });
    assert.equal(
      executions.map(({ contestant }) => contestant!.execution),
      [1, 2],
    );
  }));

test.run();

import { Code } from '@connectrpc/connect';
import { parseHTML } from 'linkedom';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  memoryStorage,
  publishedObjects,
} from '../../../../../analysis/results/storage.fixture.ts';
import { inResults, karate, reader, refused, runInto } from '../reading.fixture.ts';
import { reportOf } from './report.fixture.ts';

test('a report contains the answer, charts, and a link to the comparison', () =>
  inResults(async (storage) => {
    const club = await karate();
    const graphs = [club, { ...club, name: 'club', graphType: 'another' }];
    const contestants: { folder: string; graph: string }[] = [];
    for (const algorithm of ['default', 'default_complex_memory']) {
      const { plan } = await runInto(storage, algorithm, { graphs });
      for (const { name } of graphs) contestants.push({ folder: plan.folder, graph: name });
    }
    const client = reader(storage);
    const { answer } = await client.compareSimulations({ contestants });
    const { html, figures } = await client.getReport({ contestants });
    const { document } = parseHTML(html);
    const text = document.querySelector('.answer')!.textContent!.replace(/\s+/g, ' ');
    assert.ok(text.includes(answer[0].split('. ')[0]), text);
    const titles = [...document.querySelectorAll('h3')].map(({ textContent }) => textContent);
    assert.ok(titles.includes('How the value spreads on karate'), `${titles}`);
    const [curves] = figures;
    assert.is(curves.title, 'How the value spreads on karate');
    for (const svg of [curves.wide, curves.narrow]) assert.match(svg, /^<svg .*light-dark\(#/);
    assert.match(
      document.querySelector('pre')!.textContent!,
      `with=${contestants[0].folder}/karate/1&`,
    );
  }));

test('the delivery curves of a report pool the runs', () =>
  inResults(async (storage) => {
    const spec = { protocol: 'flood', items: 2, randomInitialization: undefined };
    const { folder } = (await runInto(storage, 'default', { spec })).plan;
    const { figures } = await reportOf(storage, { answerTo: { contestants: [{ folder }] } });
    assert.match(figures[0].caption, 'Lines: the deliveries of all runs together.');
  }));

test('a report shows membership over time', () =>
  inResults(async (storage) => {
    const faults = { crash: { count: 1, at: '1s' } };
    const spec = {
      protocol: 'swim',
      duration: '20s',
      faults,
      repetitions: 2,
      randomInitialization: undefined,
    };
    const { folder } = (await runInto(storage, 'default', { spec })).plan;
    const { html } = await reportOf(storage, { answerTo: { contestants: [{ folder }] } });
    assert.match(html, 'The picture leaves out 33 nodes without events.');
  }));

test('reports of the published system have no curves', async () => {
  const folder = 'sim-wf-18946627-0e7d-45dd-8abb-66cb11d4e211';
  const { storage } = memoryStorage(publishedObjects(folder));
  const contestants = [{ folder, graph: 'holme-n10' }];
  const { html } = await reportOf(storage, { contestants });
  assert.match(html, 'holme-n10');
  assert.not.match(html, 'How the value spreads');
  await refused(
    reader(storage).getReport({ contestants: [{ folder, graph: 'x' }] }),
    Code.NotFound,
  );
});

test.run();

import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { memoryStorage } from '../../../../../analysis/results/storage.fixture.ts';
import { accepted, checkedFiles } from '../../../server/jobs/admission.ts';
import { file } from '../../../server/jobs/jobs.fixture.ts';
import { prepareSearch } from '../../../server/jobs/prepare-search.ts';
import { reader } from '../../../server/stored/reading.fixture.ts';
import { findApplicable, parseOffer } from './applicable.ts';
import { FORM_FILE, parseForm } from './form.ts';
import { createSearchSettings, restrictToSearch } from './search.ts';

const offer = parseOffer(await reader(memoryStorage().storage).listStrategies({}));

/** For each link, the flags of its command and the number of nodes that the server would simulate. */
const SEARCHES = [
  ['graph=example/karate&repetitions=5&seed=1', '--seed 1', 34],
  ['graph=example/karate&runningFor=40&faults.loss=5 %25', '--running-for 40 --loss 0.05', 34],
  ['graph=generated/grid/rows=3,columns=4&faults.crash.share=0.1', '--crash 0.1@1', 12],
  ['graph=none&nodes=10', '--nodes 10', 10],
] as const;

for (const [query, expected, nodes] of SEARCHES) {
  test(`the server accepts the search of ${query}`, async () => {
    const form = parseForm(new URLSearchParams(query));
    const applicable = restrictToSearch(findApplicable(form, offer));
    const { settings, flags, yaml } = createSearchSettings(form, applicable);
    assert.is(flags.join(' '), expected);
    const prepared = await prepareSearch({
      settings: JSON.stringify(settings),
      files: checkedFiles(yaml ? [file(FORM_FILE, yaml)] : []),
      examples: form.graph?.kind === 'example' ? [form.graph.name] : [],
      graphs: [],
      strategies: [],
      protocols: [],
      jobs: 1,
    });
    assert.is(accepted(prepared).search.graph.source.graph.nodeCount, nodes);
  });
}

test('a list of shares is refused beside its field', () => {
  for (const field of ['faults.loss', 'faults.crash.share']) {
    const form = parseForm(new URLSearchParams(`graph=example/karate&${field}=0,1`));
    const { problems } = createSearchSettings(form, restrictToSearch(findApplicable(form, offer)));
    assert.is(problems[0].field, `spec.${field}`);
    assert.match(problems[0].text, 'one share, with a point');
  }
});

test.run();

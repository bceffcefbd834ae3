import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../../base/slow.fixture.ts';
import type { TimedRow } from '../../../library/simulation.ts';
import { columnValues, completeShare } from '../views/ask/measures.ts';
import { runTimedRequest } from '../views/ask/run-timed.ts';
import { TIMED_LESSONS } from './timed-lessons.ts';

/** Plays each variant of a lesson. */
async function variantsOf(name: string) {
  const lesson = TIMED_LESSONS.find((one) => one.name === name)!;
  const variants = [];
  for (const { trial } of lesson.variants) {
    const played = [];
    for (const side of trial.sides) {
      played.push({ ...side, rows: (await runTimedRequest(side, () => {})) as TimedRow[] });
    }
    variants.push({ played, ...lesson.words(played, trial.change) });
  }
  return variants;
}

test('with loss, the rumor reaches everyone, and takes longer', async () => {
  const variants = await variantsOf('loss');
  for (const { played, headline } of variants) {
    assert.is(completeShare(played[1].rows), 1);
    assert.match(headline, /items take .*(longer|as long)/);
  }
  assert.is(variants.at(-1)!.played[1].options.faults!.loss, 0.5);
});

slow(test)(
  'mesh and tree save bytes and cost time, and most copies of a flood are duplicates',
  async () => {
    const [mesh, tree] = await variantsOf('broadcast');
    assert.match(mesh.headline, /^Flooding is faster .* gossipsub sends less/);
    assert.match(tree.headline, /^Flooding is faster .* Plumtree sends less/);
    assert.ok(columnValues(mesh.played[0].rows, 'duplicates').every((copies) => copies > 1));
  },
);

slow(test)('haste notices a crash sooner, and has more false alarms only with loss', async () => {
  const [good, bad] = await variantsOf('crash');
  assert.match(good.headline, /noticing a crash takes \d+ % less time/);
  assert.not.match(good.headline, 'false alarms');
  assert.match(bad.headline, /less time, but there are more false alarms/);
});

test.run();

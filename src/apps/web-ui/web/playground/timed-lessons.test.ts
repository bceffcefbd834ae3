import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { describeLanes } from '../../../../analysis/membership/marks.ts';
import { slow } from '../../../../base/slow.fixture.ts';
import { runLineup } from '../views/ask/lineup.fixture.ts';
import { runTimedRequest } from '../views/ask/run-timed.ts';
import { TIMED_LESSONS } from './timed-lessons.ts';

/** Runs each variant of a lesson. */
async function variantsOf(name: string) {
  const lesson = TIMED_LESSONS.find((one) => one.name === name)!;
  const variants = [];
  for (const { lineup } of lesson.variants) variants.push(await runLineup(lineup));
  return variants;
}

test('with loss, the rumor reaches everyone, and takes longer', async () => {
  const variants = await variantsOf('loss');
  for (const { samples, effect } of variants) {
    assert.ok(samples[1].runs.every(({ delivered }) => delivered === 1));
    assert.match(effect, /items take .*up from/);
  }
  assert.is(variants.at(-1)!.samples[1].settings.loss, 0.5);
});

slow(test)(
  'mesh and tree save bytes and cost time, and most copies of a flood are duplicates',
  async () => {
    const [mesh, tree] = await variantsOf('broadcast');
    assert.match(
      mesh.headline,
      /flooding is fastest.*\n.* 1\.6 times as many bytes with flooding as with gossipsub/,
    );
    assert.match(
      tree.headline,
      /flooding is fastest.*\n.* 4\.9 times as many bytes with flooding as with Plumtree/,
    );
    assert.ok(mesh.samples[0].runs.every(({ duplicates }) => duplicates! > 1));
  },
);

slow(test)('haste notices a crash sooner, and has more false alarms only with loss', async () => {
  const [good, bad] = await variantsOf('crash');
  assert.match(good.effect, /know of a crash after .*down from/);
  assert.not.match(good.effect, 'marked failed');
  assert.match(bad.effect, /down from.* marked failed .*up from/);
});

test('the picture of patient nodes with loss says why a running node is dead at first', async () => {
  const { variants } = TIMED_LESSONS.find(({ name }) => name === 'crash')!;
  const [{ options }] = variants[1].lineup.sides;
  const { membership } = await runTimedRequest({ options, isRecorded: true }, () => {});
  assert.is(membership.falseDeaths, 0);
  assert.match(describeLanes(membership), '1 running node declared dead during the warm-up');
});

test.run();

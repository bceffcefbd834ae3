import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../../base/slow.fixture.ts';
import { inFolder, KARATE, startGossip } from '../command.fixture.ts';

/** First statements of a strategy. */
const WRONG = { exits: 'process.exit(0);', waits: 'await new Promise(() => {});' };

slow(test)('does not exit with 0 if a strategy exits the process or never returns', () =>
  inFolder(
    Object.fromEntries(
      Object.entries(WRONG).map(([name, before]) => [
        `${name}.ts`,
        `${before}
export default {
  summary: 'all alike', parameters: {}, measures: [],
  weigh(view, parameters, out) { out.fill(1, 0, view.degree); },
};
`,
      ]),
    ),
    async (folder) => {
      for (const name of Object.keys(WRONG)) {
        const own = ['--strategies', folder, '--algorithm', name];
        const results = join(folder, 'results');
        const { code, stderr } = await startGossip('run', KARATE, ...own, '--results', results)
          .ended;
        assert.ok(code > 0, name);
        assert.match(stderr, /never/);
      }
    },
  ),
);

test.run();

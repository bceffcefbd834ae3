/** What commands say if the process of their node services is killed. The strategies kill it at a fixed point. */
import { spawnSync } from 'node:child_process';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { commandLine, inFolder } from '../../../src/apps/cli/command.fixture.ts';
import { needs } from '../../../src/base/needs.fixture.ts';

// Only the nodes' processes have REQUIRE_TOKEN.
const createStrategy = (onConnection, onWeigh) => `
  import { Server } from 'node:net';
  const die = () => process.env.REQUIRE_TOKEN && process.kill(process.pid, 'SIGKILL');
  const { emit } = Server.prototype;
  Server.prototype.emit = function (event, ...rest) {
    if (event === 'connection') ${onConnection};
    return emit.call(this, event, ...rest);
  };
  let turns = 0;
  export default {
    summary: 's', measures: [], parameters: {}, learning: { numbers: { told: 0, node: 0, neighbor: 0 } },
    weigh(view, _, out) { ${onWeigh}; out.fill(1, 0, view.degree); },
  };`;
const FILES = {
  'ring.txt': '0 1\n1 2\n2 3\n3 0\n',
  'early/fatal.js': createStrategy('die()', ''),
  'late/fatal.js': createStrategy('', 'if (++turns === 20) die()'),
};
const RUN = 'run --deployment node-services --retries 0 --repetitions 1000';

for (const line of [
  'cluster --news 1 --period 1h --strategies early',
  'cluster --period 1h --strategies early',
  'cluster --news 1 --period 20ms --strategies late',
  `${RUN} --strategies early`,
  `${RUN} --strategies late`,
]) {
  needs(test, 'POSIX')(`${line} says that the process was killed`, () =>
    inFolder(FILES, (cwd) => {
      const args = `${line} ring.txt --algorithm fatal --nodes-per-host 4`.split(' ');
      const options = { cwd, encoding: 'utf8', timeout: 300_000 };
      const { status, stderr } = spawnSync(...commandLine(...args), options);
      assert.match(stderr, /process was killed by SIGKILL\n$/, stderr);
      assert.is(status, 1);
    }),
  );
}

test.run();

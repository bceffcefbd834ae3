import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { commandLine, inFolder, KARATE } from '../command.fixture.ts';

/** Lists the modules that a process loads, in a file beside itself. */
const LISTER = `import { appendFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
registerHooks({
  load(url, context, next) {
    appendFileSync(new URL('loaded', import.meta.url), url + '\\n');
    return next(url, context);
  },
});`;

/** What a small run in rounds does not need. Import from a file instead of its index, or where the code is used. */
const NOT_NEEDED: readonly RegExp[] = [
  /\/src\/cluster\/(?!processes\/on-processes)/,
  /\/src\/engine\/(events\/(?!measurements)|live\/(?!trace)|rounds\/shards\/)/,
  /\/src\/analysis\/(live\/|report\/|compare\/(trend\/|choice\/))/,
  /\/src\/simulation\/(pictures\/(?!limits)|estimate\/index|storage\/minio\.ts)/,
  /\/src\/graph\/formats\/(xml\/|numbered\/|graph-chunks)/,
  /\/node_modules\/(@bufbuild|@connectrpc|@grpc|@kubernetes|@opentelemetry|@resvg)\//,
  /\/node_modules\/(cli-progress|minio|pdfkit|saxes)\//,
];

test('a small run in rounds loads no code for time, clusters, figures or other formats', () =>
  inFolder({ 'lister.mjs': LISTER }, async (folder) => {
    const [program, args] = commandLine('run', KARATE, '--results', join(folder, 'results'));
    const lister = pathToFileURL(join(folder, 'lister.mjs')).href;
    // Before the program's path and its four arguments.
    execFileSync(program, args.toSpliced(-5, 0, '--import', lister), {
      stdio: 'pipe',
    });
    const loaded = readFileSync(join(folder, 'loaded'), 'utf8').split('\n');
    assert.ok(loaded.some((url) => url.endsWith('/compare/answers/summary.ts')));
    assert.equal(
      loaded.filter((url) => NOT_NEEDED.some((pattern) => pattern.test(url))),
      [],
    );
  }));

test.run();

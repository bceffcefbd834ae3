import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, readdir, rm, symlink, utimes, writeFile } from 'node:fs/promises';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../base/needs.fixture.ts';
import { createDirectoryStorage } from './directory.ts';
import { temporaryName, whenUnlocked } from './file-system.ts';
import { openStorageToWrite } from './open.ts';
import { storageConformance } from './storage.conformance.ts';
import type { Storage } from './storage.ts';

const withShell = needs(test, 'sh');
const newFolder = () => mkdtemp(join(tmpdir(), 'gossip-storage-'));

storageConformance('directory', async () => {
  const folder = await newFolder();
  return {
    storage: createDirectoryStorage(join(folder, 'made', 'when', 'needed')),
    cleanup: () => rm(folder, { recursive: true }),
  };
});

const folders: string[] = [];
test.after(async () => {
  for (const folder of folders) await rm(folder, { recursive: true, force: true });
});

async function temporaryFolder(): Promise<string> {
  const folder = await newFolder();
  folders.push(folder);
  return folder;
}

async function keysOf(storage: Storage): Promise<string[]> {
  const keys: string[] = [];
  for await (const key of storage.list('')) keys.push(key);
  return keys;
}

/** Starts another process that puts objects until it exits or is killed; `before` is a shell command to run first. */
function putter(folder: string, size: number, before = '') {
  return spawn(...putting(folder, size, before), { stdio: ['ignore', 'pipe', 'inherit'] });
}

function putting(folder: string, size: number, before = ''): [program: string, args: string[]] {
  const script = fileURLToPath(new URL('./fixtures/putter.ts', import.meta.url));
  const run = process.versions.deno ? ['run', '-A', script] : [script];
  return ['sh', ['-c', `${before} exec "$@"`, 'sh', process.execPath, ...run, folder, `${size}`]];
}

const rejection = (promise: Promise<unknown>) =>
  promise.then(
    () => assert.unreachable('must throw'),
    (error) => error,
  );

withShell('a process that is killed while it writes leaves only complete objects', async () => {
  const folder = await temporaryFolder();
  const storage = createDirectoryStorage(folder);
  const unfinished = async () => (await readdir(folder)).filter((name) => name.endsWith('.tmp'));
  for (let caught = 0; caught < 3; ) {
    const child = putter(folder, 4_000_000);
    await once(child.stdout, 'data');
    // Stops the process to check whether it is currently writing an object.
    for (child.kill('SIGSTOP'); (await unfinished()).length === 0; child.kill('SIGSTOP')) {
      child.kill('SIGCONT');
      await sleep(1);
    }
    child.kill('SIGKILL');
    await once(child, 'exit');
    // The signal takes a moment, in which the process may have finished the object.
    if ((await unfinished()).length === 0) continue;
    caught++;
    assert.is((await unfinished()).length, 1);
    let objects = 0;
    for await (const key of storage.list('')) {
      const bytes = (await storage.get(key))!;
      assert.is(bytes.length, 4_000_000, `${key} is whole`);
      assert.ok(
        bytes.every((byte) => byte === bytes[0]),
        `${key} is of one put`,
      );
      objects++;
    }
    assert.ok(objects > 0);
  }
  await storage.put('after', 'x');
  assert.equal(await unfinished(), []);
});

test('unfinished files are not listed, and are removed only after their process has exited', async () => {
  const folder = await temporaryFolder();
  const own = temporaryName();
  const elsewhere = own.replace(/-[0-9a-f]{8}-/, '-00000000-');
  const old = elsewhere.replace(/[0-9a-f]{12}/, '0123456789ab');
  for (const name of [own, elsewhere, old]) await writeFile(join(folder, name), 'half');
  await utimes(join(folder, old), 0, 0);
  const storage = createDirectoryStorage(folder);
  assert.equal(await keysOf(storage), []);
  assert.is((await rejection(storage.put(own, 'x'))).code, 'input');
  await storage.put('a', 'x');
  assert.equal((await readdir(folder)).sort(), [own, elsewhere, 'a'].sort());
  assert.not.ok(own.includes(hostname()));
});

withShell('a failed put leaves no file, and its message has the path and a fix', async () => {
  const folder = await temporaryFolder();
  // A limit on file sizes simulates a full disk. Without the trap, a signal would end the process first.
  const child = putter(folder, 4_000_000, "trap '' XFSZ; ulimit -f 100;");
  const [said] = await once(child.stdout, 'data');
  await once(child, 'exit');
  assert.match(
    `${said}`,
    /^input cannot write .*[/\\]0: .*\(EFBIG\); .*choose a folder on another file system/,
  );
  assert.equal(await readdir(folder), []);
});

needs(test, 'POSIX')('rejects a folder path that is a file or below a file', async () => {
  const file = join(await temporaryFolder(), 'file');
  await writeFile(file, 'x');
  for (const path of [file, join(file, 'below')]) {
    const storage = createDirectoryStorage(path);
    const error = await rejection(storage.put('a/b', 'x'));
    assert.is(error.code, 'input');
    assert.ok(error.message.startsWith(`cannot create the folder ${file}: a file with this name`));
    assert.is(await storage.get('a/b'), null);
    assert.equal(await keysOf(storage), []);
  }
});

withShell('names the part of the path that prevents creating a folder', async () => {
  const folder = await temporaryFolder();
  const link = join(folder, 'link');
  await symlink(join(folder, 'nowhere', 'at', 'all'), link);
  const loop = join(folder, 'loop');
  await symlink(loop, loop);
  const wrong: [path: string, expected: string][] = [
    [link, `${link}: it is a symbolic link`],
    [join(link, 'below'), `${link}: it is a symbolic link`],
    [loop, `${loop}: it is a symbolic link`],
    [join(folder, 'x'.repeat(300), 'y'), `${join(folder, 'x'.repeat(300))}: the name is too long`],
  ];
  if (existsSync('/proc/self')) {
    wrong.push(['/proc/x', '/proc/x: files cannot be created in /proc']);
    wrong.push(['/proc/self/x/y', '/proc/self/x: files cannot be created in /proc/self']);
    wrong.push(['/dev/null/x', '/dev/null: a file with this name exists']);
  }
  for (const [path, expected] of wrong) {
    // Runs in a separate process: if the system call never returns, only a kill stops it.
    const { stdout } = spawnSync(...putting(path, 1), { timeout: 60_000, killSignal: 'SIGKILL' });
    assert.ok(
      `${stdout}`.startsWith(`input cannot create the folder ${expected}`),
      `${path}: ${stdout}`,
    );
  }
  assert.equal((await readdir(folder)).sort(), ['link', 'loop']);
});

test('checks that a folder is writable in advance, and leaves no file in it', async () => {
  const folder = await temporaryFolder();
  await openStorageToWrite(join(folder, 'new', 'one'), {});
  assert.equal(await readdir(join(folder, 'new', 'one')), []);
  if (process.platform !== 'linux') return;
  const error = await rejection(openStorageToWrite('/proc', {}));
  assert.is(error.code, 'input');
  assert.match(
    error.message,
    /^cannot write to the folder \/proc: files cannot be created in \/proc/,
  );
});

needs(test, 'POSIX')('rejects a key that is a folder, and a name that is too long', async () => {
  const folder = await temporaryFolder();
  await mkdir(join(folder, 'a'));
  const storage = createDirectoryStorage(folder);
  assert.match((await rejection(storage.put('a', 'x'))).message, /a folder with this name exists/);
  assert.match((await rejection(storage.put('x'.repeat(256), 'x'))).message, /too long/);
  assert.equal(await readdir(folder), ['a']);
});

needs(test, 'POSIX')('rejects a folder without write permission', async () => {
  // Permissions do not apply to root.
  if (process.getuid?.() === 0) return;
  const folder = await temporaryFolder();
  await chmod(folder, 0o500);
  const error = await rejection(createDirectoryStorage(folder).put('a', 'x'));
  await chmod(folder, 0o700);
  assert.is(error.code, 'input');
  assert.match(error.message, /permission denied \(EACCES\)/);
});

test('only on Windows, a change waits for a file that is in use', async () => {
  const actual = Object.getOwnPropertyDescriptor(process, 'platform');
  async function countAttempts(platform, codes) {
    let attempts = 0;
    Object.defineProperty(process, 'platform', { value: platform, configurable: true });
    await whenUnlocked(async () => {
      const code = codes[attempts++];
      if (code) throw Object.assign(new Error(code), { code });
    }).catch(() => {});
    Object.defineProperty(process, 'platform', actual);
    return attempts;
  }
  assert.is(await countAttempts('win32', ['EPERM', 'EBUSY']), 3);
  assert.is(await countAttempts('win32', ['ENOSPC']), 1);
  assert.is(await countAttempts('linux', ['EPERM']), 1);
});

test.run();

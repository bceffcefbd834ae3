#!/usr/bin/env node
// Plain JavaScript, so that an older Node can say what is missing instead of failing to parse TypeScript.
const [major, minor] = process.versions.node.split('.').map(Number);
// build.ts sets this.
const isBuilt = false;
if (!isBuilt && import.meta.url.includes('/node_modules/')) {
  console.error(`gossip was installed without being built, and TypeScript does not run in node_modules.
Install it from its git URL with npm, and let npm run scripts:
  npm uninstall gossip && npm install --ignore-scripts=false GIT_URL
Or install the file that npm run package writes in a checkout, which needs no scripts.`);
  process.exitCode = 2;
} else if (major < 22 || (major === 22 && minor < 18)) {
  console.error(`gossip needs Node 22.18 or newer; this is ${process.versions.node}.`);
  console.error(
    isBuilt
      ? 'Install a newer one from https://nodejs.org.'
      : 'In a checkout: npm ci, then npx --no gossip, which brings its own Node on Linux x64.',
  );
  process.exitCode = 2;
} else {
  process.stdout.on('error', (error) => {
    // A reader that has seen enough, such as head, ends nothing.
    if (error.code === 'EPIPE') return;
    console.error(`gossip: cannot write to standard output: ${error.message}`);
    process.exit(1);
  });
  // Messages that nobody can read change nothing of what is done, nor the exit code.
  process.stderr.on('error', () => {});
  if (process.pid === 1) {
    // The system ends the first process of a container only by signals that it listens to.
    const codes = { SIGINT: 130, SIGTERM: 143 };
    for (const name of Object.keys(codes)) {
      process.on(name, () => {
        // Others that listen end it in order.
        if (process.listenerCount(name) === 1) process.exit(codes[name]);
      });
    }
  }
  // Halves the time that the start of a host takes. What was compiled once is kept in a folder of the user: into the
  // system's temporary one, where Node would keep it, others could have put code of theirs.
  const { HOME, XDG_CACHE_HOME = HOME && `${HOME}/.cache` } = process.env;
  if (XDG_CACHE_HOME) {
    const { enableCompileCache } = await import('node:module');
    enableCompileCache?.(`${XDG_CACHE_HOME}/gossip`);
    // Beside it, measures of graphs that took long. Empty means that none are kept.
    process.env.GOSSIP_CACHE ??= `${XDG_CACHE_HOME}/gossip/measures`;
  }
  const args = process.argv.slice(2);
  const { main } =
    args[0] === 'node'
      ? await import('../src/apps/cli/node-main.ts')
      : await import('../src/apps/cli/main.ts');
  // A host leaves when it is told to; other commands are done when `main` says so.
  let isDone = args[0] === 'node';
  process.on('exit', (code) => {
    if (isDone || code !== 0) return;
    console.error(
      'gossip: the process ended before its command did: a strategy must not call process.exit, nor await what never comes (gossip strategies check tells)',
    );
    process.exitCode = 2;
  });
  // Not awaited: Node would show this line to whoever wrote an await that never ends.
  main(args).then((code) => {
    process.exitCode = code;
    isDone = true;
  });
}

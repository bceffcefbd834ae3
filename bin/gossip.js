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
  let hasCache = false;
  if (XDG_CACHE_HOME) {
    const { enableCompileCache } = await import('node:module');
    hasCache = enableCompileCache?.(`${XDG_CACHE_HOME}/gossip`)?.directory !== undefined;
    // Beside it, measures of graphs that took long. Empty means that none are kept.
    process.env.GOSSIP_CACHE ??= `${XDG_CACHE_HOME}/gossip/measures`;
  }
  const args = process.argv.slice(2);
  if (!('Deno' in globalThis)) {
    if (!isBuilt) await resolveExactImports();
    else if (hasCache && args[0] !== 'node') await importCompiled('../src/apps/cli/run.js');
  }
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

/**
 * Resolves the imports that name exact files: those within the program, zod and yaml. For each of these thousands, Node
 * would look at the disk and parse a package.json, which takes a quarter of the time of a small run.
 */
async function resolveExactImports() {
  const { registerHooks } = await import('node:module');
  const zod = import.meta.resolve('zod');
  const folders = [
    [new URL('../src/', import.meta.url).href, '.ts', 'module-typescript'],
    [new URL('.', zod).href, '.js', 'module'],
    [new URL('.', import.meta.resolve('yaml')).href, '.js', 'commonjs'],
  ];
  registerHooks({
    resolve(name, context, next) {
      const { parentURL } = context;
      const [, ending, format] = folders.find(([folder]) => parentURL?.startsWith(folder)) ?? [];
      if (ending && name === 'zod') return { url: zod, format: 'module', shortCircuit: true };
      if (!ending || name[0] !== '.' || !name.endsWith(ending)) return next(name, context);
      // zod would load its messages in 60 languages, which the bundle leaves out, too.
      const file = name === '../locales/index.js' ? '../locales/en.js' : name;
      return { url: new URL(file, parentURL).href, format, shortCircuit: true };
    },
  });
}

/**
 * Imports a module with all its functions compiled, so that the cache keeps them. It would keep only the top level, and
 * compiling each function at its first call takes a fifth of the time of a small run.
 */
async function importCompiled(path) {
  const moduleOf = (code) => `data:text/javascript,${encodeURIComponent(code)}`;
  const setting = (flag) =>
    moduleOf(`process.getBuiltinModule("v8").setFlagsFromString("${flag}")`);
  await import(setting('--no-lazy'));
  // All imports are compiled before the first one runs, so V8 has its default again before any of the program runs.
  await import(
    moduleOf(`import "${setting('--lazy')}"; import "${new URL(path, import.meta.url)}";`)
  );
}

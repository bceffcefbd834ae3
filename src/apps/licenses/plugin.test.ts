import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { build, type InlineConfig, type Plugin } from 'vite';
import { slow } from '../../base/slow.fixture.ts';
import { inFolder } from '../cli/command.fixture.ts';
import { writeLicenses } from './plugin.ts';

/** Builds a page in memory, and returns the names of the packages in its file of licenses. */
async function listLicensed(name: string, config: InlineConfig): Promise<string[]> {
  const { output } = await build({ logLevel: 'error', build: { write: false }, ...config });
  const licenses = output.find(({ fileName }) => fileName === `${name}.licenses.md`);
  assert.ok(licenses, `there is no ${name}.licenses.md`);
  return Array.from(licenses.source.matchAll(/^(\S+) \d+\.\d+\.\S+ \(.*\)$/gm), ([, name]) => name);
}

function createPackage(name: string, file: string, content: string): Record<string, string> {
  return {
    [`node_modules/${name}/package.json`]: JSON.stringify({
      name,
      version: '1.0.0',
      license: 'MIT',
    }),
    [`node_modules/${name}/LICENSE`]: `Copyright the authors of ${name}`,
    [`node_modules/${name}/${file}`]: content,
  };
}

test('lists the packages of scripts, workers, stylesheets and fonts, and no others', () => {
  const files = {
    'index.html': '<script type="module" src="./main.js"></script>',
    'main.js': `import 'in-script';
      import './style.css';
      import Inline from './inline.js?worker&inline';
      new Inline();
      new Worker(new URL('./separate.js', import.meta.url), { type: 'module' });`,
    'inline.js': "import 'in-inline-worker';",
    'separate.js': "import 'in-separate-worker';",
    'style.css': '@import "theme/theme.css"; @import "./fonts.css";',
    'fonts.css': '@font-face { font-family: a; src: url(./node_modules/font/a.woff2) }',
    ...createPackage('in-script', 'index.js', 'console.log(1);'),
    ...createPackage('in-inline-worker', 'index.js', 'console.log(2);'),
    ...createPackage('in-separate-worker', 'index.js', 'console.log(3);'),
    ...createPackage('theme', 'theme.css', 'p { color: red }'),
    ...createPackage('font', 'a.woff2', 'glyphs'),
    ...createPackage('unused', 'index.js', 'console.log(4);'),
  };
  return inFolder(files, async (root) => {
    const config = { root, configFile: false, plugins: [writeLicenses('page')] } as const;
    assert.equal(await listLicensed('page', config), [
      'font',
      'in-inline-worker',
      'in-script',
      'in-separate-worker',
      'theme',
    ]);
  });
});

for (const [name, folder] of [
  ['index', ''],
  ['offline', 'offline/'],
  ['playground', 'playground/'],
]) {
  slow(test)(`${name}.licenses.md has every package that the source maps name`, async () => {
    const mapped = new Set<string>();
    const readMaps: Plugin = {
      name: 'read-maps',
      generateBundle(_, bundle) {
        for (const source of Object.values(bundle).flatMap((file) => file.map?.sources ?? [])) {
          const found = /.*node_modules\/((@[^/]+\/)?[^/]+)/.exec(source.replaceAll('\\', '/'));
          if (found !== null) mapped.add(found[1]);
        }
      },
    };
    const licensed = await listLicensed(name, {
      configFile: fileURLToPath(new URL(`../web-ui/web/${folder}vite.config.ts`, import.meta.url)),
      build: { write: false, sourcemap: 'hidden' },
      plugins: [readMaps],
      worker: { plugins: () => [readMaps] },
    });
    assert.ok(mapped.has('graphology-layout-forceatlas2'), 'the workers were not mapped');
    const expected = [...mapped, '@fontsource-variable/atkinson-hyperlegible-next'];
    assert.equal(
      expected.filter((name) => !licensed.includes(name)),
      [],
    );
  });
}

test.run();

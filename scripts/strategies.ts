/**
 * Writes the list of built-in strategies from their folder, for code that cannot read folders: bundles, the library and
 * browsers. `npm run generate` and the builds run it. With --check, fails if the list is out of date.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { ESTABLISHED_STRATEGIES } from '../src/strategies/builtin-names.ts';
import { findBuiltinNames } from '../src/strategies/files/builtin-folder.ts';

const PATH = 'src/strategies/builtin-strategies.gen.ts';

// The other strategies follow alphabetically.
const names = [...new Set([...ESTABLISHED_STRATEGIES, ...findBuiltinNames()])];
// The suffix makes an identifier of a reserved word, such as `default`.
const imports = names.map((name) => `import ${name}_strategy from './builtin/${name}.ts';`);
const entries = names.map((name) => `  ${name}: ${name}_strategy,`);
const text = `// Generated from the files in builtin/ by \`npm run generate\`. Do not edit.

${imports.join('\n')}
import type { Strategy } from './strategy.ts';

/** The built-in strategies, in display order. Each key is the name of the strategy's file in builtin/. */
export const BUILTIN_STRATEGIES: Readonly<Record<string, Strategy>> = {
${entries.join('\n')}
};
`;

const file = new URL(`../${PATH}`, import.meta.url);
// A current list is left alone, because tests may import it during a build.
if (!existsSync(file) || readFileSync(file, 'utf8') !== text) {
  if (process.argv.includes('--check')) {
    console.error(`${PATH} is out of date: run npm run generate`);
    process.exitCode = 1;
  } else writeFileSync(file, text);
}

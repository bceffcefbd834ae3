import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { API, SymbolFlags } from 'typescript/sync';

/** A value in the `exports` of package.json: a file, or targets by condition. */
type Target = string | null | { readonly [condition: string]: Target };

/** The conditions that each platform matches, by what its entries end with. */
const PLATFORMS = {
  '': ['node', 'import', 'default'],
  ' (browser)': ['browser', 'import', 'default'],
};

/** An entry point of a package, on one platform. */
export interface EntryPoint {
  /** What programs import, such as `gossip/client`. */
  readonly specifier: string;
  /** Empty for Node. */
  readonly platform: string;
  readonly file: string;
}

/** Returns the entry points of the package in a folder, on Node and in browsers. */
export function findEntryPoints(folder: string): EntryPoint[] {
  const { name, exports }: { name: string; exports: Record<string, Target> } = JSON.parse(
    readFileSync(join(folder, 'package.json'), 'utf8'),
  );
  return Object.entries(exports).flatMap(([path, target]) =>
    Object.entries(PLATFORMS).flatMap(([platform, conditions]) => {
      const file = resolve(target, conditions);
      // These entry points import Node modules.
      if (platform !== '' && /^\.\/src\/apps\/(deprecated|server-library)\//.test(file ?? ''))
        return [];
      return file ? [{ specifier: name + path.slice(1), platform, file: join(folder, file) }] : [];
    }),
  );
}

/** Lists the values and types that the package in a folder exports, on Node and in browsers. */
export function listExports(folder: string): string[] {
  const entries = findEntryPoints(folder);
  const api = new API({ cwd: folder });
  try {
    const program = api.createProgram(entries.map(({ file }) => file).filter(isCode), {
      noLib: true,
      types: [],
    });
    const { checker } = program.getProject();
    const namesOf = (file: string) => {
      const source = program.getSourceFile(file);
      const module = source && checker.getSymbolAtLocation(source);
      return (module ? checker.getExportsOfModule(module) : []).flatMap((symbol) => {
        const target = symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
        // What is left of a re-export whose name was removed.
        if (checker.isUnknownSymbol(target)) return [];
        return [
          ...(target.flags & SymbolFlags.Value ? [` ${symbol.name}`] : []),
          ...(target.flags & SymbolFlags.Type ? [` type ${symbol.name}`] : []),
        ];
      });
    };
    return entries.flatMap(({ specifier, platform, file }) =>
      (isCode(file) ? namesOf(file) : ['']).map((one) => `export ${specifier}${one}${platform}`),
    );
  } finally {
    api.close();
  }
}

/** Returns the file of the first condition that matches, as Node does. Null if the platform is excluded. */
function resolve(target: Target, conditions: readonly string[]): string | null | undefined {
  if (target === null || typeof target === 'string') return target;
  return Object.entries(target)
    .filter(([condition]) => conditions.includes(condition))
    .map(([, inner]) => resolve(inner, conditions))
    .find((file) => file !== undefined);
}

function isCode(file: string): boolean {
  return !file.endsWith('.json');
}

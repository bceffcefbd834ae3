/** For builds: the license texts of bundled packages. Most licenses require shipping their text with the code. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** What stands in for the license file that a package lacks. */
interface Substitute {
  /** The name of a standard text in texts/. */
  readonly license: 'Apache-2.0' | 'ISC' | 'MIT' | 'MPL-2.0';
  readonly notice: string;
  /** A file of the package whose leading comment is a further license. */
  readonly header?: string;
}

const CONNECT: Substitute = { license: 'Apache-2.0', notice: 'Copyright The Connect Authors' };

/** The notices come from each package's source headers, README, manifest or repository. */
const SUBSTITUTES: Readonly<Record<string, Substitute>> = {
  '@bufbuild/protobuf': {
    license: 'Apache-2.0',
    notice: 'Copyright Buf Technologies, Inc.',
    header: 'dist/esm/wire/varint.js',
  },
  '@connectrpc/connect': CONNECT,
  '@connectrpc/connect-node': CONNECT,
  '@connectrpc/connect-web': CONNECT,
  '@nodable/entities': { license: 'MIT', notice: 'Copyright (c) Amit Gupta' },
  '@resvg/resvg-wasm': {
    license: 'MPL-2.0',
    notice: 'Copyright (c) 2021-present, yisibl. Source: https://github.com/yisibl/resvg-js',
  },
  dfa: { license: 'MIT', notice: 'Copyright (c) Devon Govett' },
  saxes: {
    license: 'ISC',
    notice: 'Copyright (c) Contributors\nCopyright (c) Isaac Z. Schlueter and Contributors',
  },
};

/**
 * Returns the license texts of the packages that these files belong to.
 *
 * @throws Error if a package has no text
 */
export function collectLicenses(files: readonly string[]): string {
  const folders = files.flatMap(
    (file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file.replaceAll('\\', '/'))?.[0] ?? [],
  );
  return [...new Set(folders)].sort().map(describePackage).join('\n');
}

function describePackage(folder: string): string {
  const read = (file: string): string =>
    readFileSync(join(folder, file), 'utf8').replaceAll('\r', '');
  const { name, version, license } = JSON.parse(read('package.json'));
  const readAll = (pattern: RegExp): string[] =>
    readdirSync(folder)
      .filter((file) => pattern.test(file))
      .map(read)
      .filter((text) => text.trim() !== '');
  const texts = readAll(/^((un)?licen[cs]e|copying)/i);
  if (texts.length === 0) {
    const substitute = SUBSTITUTES[name];
    if (substitute === undefined || !`${license}`.includes(substitute.license)) {
      throw new Error(
        `${name} is bundled, but has no text of its license (${license}): add it to src/apps/licenses/collect.ts`,
      );
    }
    const standard = new URL(`texts/${substitute.license}.txt`, import.meta.url);
    texts.push(`${substitute.notice}\n`, readFileSync(standard, 'utf8').replaceAll('\r', ''));
    if (substitute.header) texts.push(/^(\/\/.*\n)+/.exec(read(substitute.header))![0]);
  }
  return [`${name} ${version} (${license})\n`, ...texts, ...readAll(/^notice/i)].join('\n');
}

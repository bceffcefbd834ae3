/** Leads from `gossip help` to the manual, which a checkout and a package have in the same place. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { locateProgramFile, resolveProgramFile, VERSION } from '../../../../base/runtime/index.ts';

/** The parts of the manual, in the order in which a reader should try them. */
const PARTS = ['guides', 'concepts', 'operate', 'reference', 'start', 'project'];
const MAX_PAGES = 5;

/** A section of a page that is about a word. */
interface Match {
  readonly file: string;
  readonly heading: string;
  /** 0 if the page is named after the word, 1 if a heading has it, and 2 if it begins a row of a table. */
  readonly rank: number;
}

/** Lists the pages of the manual that are about a word, the best one first. Returns null if there are none. */
export function formatPages(word: string): string | null {
  const root = fileURLToPath(resolveProgramFile(''));
  const lines = PARTS.flatMap((part) => globSync(`docs/${part}/**/*.md`, { cwd: root }).sort())
    .flatMap((file) => search(file, readFileSync(join(root, file), 'utf8'), word) ?? [])
    .sort((a, b) => a.rank - b.rank)
    .slice(0, MAX_PAGES)
    .map(({ file, heading }) => `  ${locateProgramFile(file)}: ${heading}`);
  return lines.length === 0 ? null : ['In the manual:', ...lines].join('\n');
}

function search(file: string, page: string, word: string): Match | null {
  const wanted = word.toLowerCase();
  // A comment in a code block looks like a heading.
  const [, ...sections] = page.replace(/^ *```[\s\S]*?^ *```/gm, '').split(/^#+ /m);
  const headings = sections.map((section) => section.split('\n', 1)[0]);
  if (basename(file, '.md') === wanted) return { file, heading: headings[0], rank: 0 };
  const heading = headings.find((text) =>
    text
      .toLowerCase()
      .match(/[\w-]+/g)
      ?.some((found) => found === wanted),
  );
  if (heading !== undefined) return { file, heading, rank: 1 };
  const index = sections.findIndex((text) => text.toLowerCase().includes(`\n| \`${wanted}\` `));
  return index === -1 ? null : { file, heading: headings[index], rank: 2 };
}

/** Says which build this is, and where its manual and examples are. */
export function formatAbout(): string {
  // build.ts writes this file.
  const file = resolveProgramFile('COMMIT');
  const commit = existsSync(file)
    ? readFileSync(file, 'utf8').trim()
    : 'this is a checkout: see git rev-parse HEAD';
  return [
    `version   ${VERSION.gossip}`,
    `commit    ${commit}`,
    `manual    ${locateProgramFile('docs/README.md')}`,
    `examples  ${locateProgramFile('examples')}`,
  ].join('\n');
}

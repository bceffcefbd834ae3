// node scripts/changelog.ts VERSION: moves the unreleased changes in CHANGELOG.md to a section for this version, and prints
// the section. If the section exists, the command only prints it.
import { readFileSync, writeFileSync } from 'node:fs';

const FILE = 'CHANGELOG.md';
const UNRELEASED = '## [Unreleased]\n';

const [version] = process.argv.slice(2);
if (!/^\d+\.\d+\.\d+(-[\w.]+)?$/.test(version ?? '')) {
  console.error('Name the version, such as 0.3.0.');
  process.exit(2);
}
let text = readFileSync(FILE, 'utf8');
const heading = `## [${version}] - `;
if (!text.includes(`\n${heading}`)) {
  const place = text.indexOf(UNRELEASED);
  if (place === -1 || sectionAt(place) === '') {
    console.error(
      `${FILE}: there are no unreleased changes. Add a table of upgrade steps below "${UNRELEASED.trim()}".`,
    );
    process.exit(1);
  }
  const today = new Date().toISOString().slice(0, 10);
  text = text.replace(UNRELEASED, `${UNRELEASED}\n${heading}${today}\n`);
  writeFileSync(FILE, text);
}
console.log(sectionAt(text.indexOf(heading)));

/** Returns the text between the heading at a place and the next heading. */
function sectionAt(place: number): string {
  const below = text.slice(text.indexOf('\n', place) + 1);
  return below.split(/^## /m, 1)[0].trim();
}

// node e2e/package/simulate-files.ts GRAPH ROWS: compares the installed package with a table that `gossip run` has printed.
import { readFileSync } from 'node:fs';
import { compareRows } from './simulate.ts';

const [yaml, csv] = process.argv.slice(2).map((file) => readFileSync(file, 'utf8'));
console.log(await compareRows(yaml, csv));

/** The kinds of output that a repeated command replaces, and their marks. */
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { Mark } from './marks.ts';
import type { Output } from './protection.ts';
import { checkOutput } from './write-outputs.ts';

const HTML = /^<!doctype html>\n[\s\S]*<meta name="generator" content="Gossip"/;
const COMMENT = /^(%|<!--) Written by Gossip\b/;
/** The footer ends with the program that wrote the file, the sort order of each column, and its own length. */
const PARQUET = /^PAR1.*gossip.{2,4}(.\0\0)+.{5}PAR1/s;

/** The marks of the files of --output. */
export const MARKS = {
  measures: {
    noun: 'a table of measures',
    patterns: [
      /^graph,measure,value,error\n/,
      /^graph,node,\w/,
      /^\{\n {2}".*": \{\n( {4}".*\n)*? {4}"errors": \{/,
      /^.* value +(error +)?meaning\n/,
      PARQUET,
    ],
  },
  runs: {
    noun: 'a table of runs',
    patterns: [
      /^simulation,graph,algorithm,(\w+,)*execution,run,seed,/,
      /^\[(\]\n|\n\{"simulation":.*,"graph":.*,"algorithm":)/,
      /^simulation +graph +(algorithm|protocol) /,
      PARQUET,
    ],
  },
  // The header of the first file has the constant permissions, owner and time of `writeArchive`.
  archive: { noun: 'an archive', patterns: [/^.{100}000644 \0(000000 \0){2}.{12}0{11} /s] },
  page: { noun: 'a page', patterns: [HTML] },
} as const satisfies Record<string, Mark>;

/** The marks of the flags that each write one kind of file. */
const FLAG_MARKS = {
  report: { noun: 'a report', patterns: [HTML] },
  table: {
    noun: 'a table',
    // The CSV of a ranking, a trend, a choice, and live runs. A trend and a choice begin with their settings.
    patterns: [
      COMMENT,
      /^graph,graph_hash,algorithm,parameters,/,
      /^(.*,)?runs,unfinished,.*_low,/,
      /^(.*,)?runs,.*,verdict,chosen\b/,
      /^folder,graph,execution,protocol,measurement,/,
    ],
  },
  figures: {
    noun: 'a figure or caption',
    patterns: [COMMENT, /^<svg [^>]*data-generator="Gossip"/, /^%PDF.*\/Generator \/Gossip\n/s],
  },
  // The latency tables of users have the same columns.
  saveLatency: { noun: 'a table of latencies', patterns: [/^from,to,ms\nhost-1,host-1,/] },
  trace: { noun: 'a trace', patterns: [/^\{"(sent_ms|event)":/] },
  log: { noun: 'a log', patterns: [/^time_ms\tnode\ttext\n/] },
  overlay: { noun: 'an overlay', patterns: [/^# The overlay at the end of /] },
  diagram: { noun: 'a diagram', patterns: [/^<svg class="gossip-sequence"/] },
} as const satisfies Record<string, Mark>;

type Kind = keyof typeof FLAG_MARKS;

/** Returns the output of a flag. */
export function toOutput(kind: Kind, path: string): Output {
  return { flag: toFlag(kind), path, mark: FLAG_MARKS[kind] };
}

/** Calls `checkOutput` for each of these flags that is given. */
export function checkOutputs(paths: Readonly<Partial<Record<Kind, string>>>): void {
  for (const [kind, path] of Object.entries(paths)) {
    if (path !== undefined) checkOutput(toOutput(kind as Kind, path));
  }
}

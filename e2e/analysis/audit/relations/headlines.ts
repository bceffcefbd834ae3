import assert from 'node:assert/strict';
import type { Answer, Table } from '../answer.ts';
import type { Random } from '../random.ts';
import {
  drawEpidemic,
  drawMode,
  drawRequest,
  type Flags,
  PROTOCOLS,
  type Request,
  withFlags,
} from '../request.ts';
import type { Relation } from './relation.ts';

const LIMITS = {
  rounds: ['rounds<=8', 'messages<=500', 'reached>=0.9'],
  timed: ['mean_ms<=2s', 'delivered>=0.9', 'bytes_per_s<=5kB/s', 'delivery_p99_ms<=5s'],
};

/** Draws a comparison of several rows. */
function drawSweep(random: Random) {
  const { pick, chance } = random;
  const mode = chance(0.25) ? null : drawMode(random);
  const drawn = mode ? drawRequest(random, { mode, lateShare: 0 }) : drawEpidemic(random);
  // Faults mostly end in an objection, which names no winner.
  const calm = { flags: { protocol: drawn.flags.protocol, nodes: 20, seed: 1 }, faults: [] };
  const request: Request = chance(0.4) && mode !== 'exchanges' ? calm : drawn;
  const other = mode && pick(PROTOCOLS[mode].filter((name) => name !== drawn.flags.protocol));
  const flags: Flags = {
    ...(other
      ? { protocol: `${drawn.flags.protocol},${other}` }
      : { beta: '0.1,0.8', gamma: drawn.flags.gamma }),
    ...(chance(0.3) && !drawn.faults.some(({ kind }) => kind === 'loss') && { loss: '0,0.2' }),
    ...(chance(0.2) && { nodes: `${request.flags.nodes},12` }),
    ...(chance(0.3) && { require: pick(mode && mode !== 'rounds' ? LIMITS.timed : LIMITS.rounds) }),
    repetitions: pick([5, 10]),
  };
  return withFlags(request, flags);
}

export const briefHeadlines: Relation = {
  claim: 'no headline has more than two sentences or 45 words',
  async test(client, random) {
    const { headline } = await client.answer(drawSweep(random));
    const text = headline.join(' ');
    assert(headline.length <= 2 && text.split(' ').length <= 45, `it is too long: ${text}`);
    return headline.length > 0;
  },
};

/** The ways in which a headline names a row, and perhaps gives its value. */
const MENTIONS = [
  /(?:^|, )(?<name>[^,:]+) is fastest(?: in these runs)?: (?:a mean time of )?(?<number>[\d.]*\d)(?! to)/g,
  /(?:^|, )(?<name>[^,:]+) has the (?:low|high)est [^:,]+: (?<number>[\d.]*\d)(?! to)/g,
  /times as fast as (?<name>[^,;(]+?)(?:[,;]| \(| on average|\.$)/g,
  /times as many \w+ with (?<name>[^,;]+?) as /g,
  /confidence, (?<name>(?!this |the chosen)[^,]+?)(?:, which .*nodes,)? meets /g,
];
/** Cells have milliseconds, bytes and fractions, where sentences may have larger units and percentages. */
const SCALES = [1, 1e-3, 1e-6, 100];

export const namedRows: Relation = {
  claim: 'every row that a headline names is in a table, with the number of the headline',
  async test(client, random) {
    const answer = await client.answer(drawSweep(random));
    const mentions = answer.headline.flatMap((sentence) =>
      MENTIONS.flatMap((pattern) =>
        Array.from(sentence.matchAll(pattern), ({ groups }) => groups!),
      ),
    );
    for (const { name, number } of mentions) {
      const values = findValues(answer, name);
      assert(values.length > 0, `no row is called "${name}": ${answer.headline.join(' ')}`);
      const step = 10 ** -(number?.split('.')[1]?.length ?? 0);
      const isShown = (value: unknown) =>
        SCALES.some((scale) => Math.abs(Number(value) * scale - Number(number)) <= step);
      assert(
        !number || values.some(isShown),
        `"${name}" has no ${number}: ${answer.headline.join(' ')}`,
      );
    }
    return mentions.length > 0;
  },
};

/** Returns the values of the cells whose row, or whose column in a trend, has all parts of a name. */
function findValues({ tables }: Answer, name: string): unknown[] {
  const parts = name
    .replace(/^(only|each of) /, '')
    .split(/ \(|\)|, | and /)
    .filter(Boolean);
  return tables.flatMap(({ columns, rows }) =>
    rows.flatMap((cells) => {
      const names = cells.map((cell, at) =>
        columns[at].type === 'name' ? nameCell(columns[at], cell.text) : '',
      );
      return cells.flatMap(({ value }, at) => {
        const label = ` ${[...names, columns[at].id.includes('=') ? columns[at].label : ''].join(' ')} `;
        return parts.every((part) => label.replace(/[(),]/g, ' ').includes(` ${part} `))
          ? [value]
          : [];
      });
    }),
  );
}

const nameCell = ({ label }: Table['columns'][number], text: string) => `${label} ${text} ${label}`;

import { join } from 'node:path';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder } from '../../../apps/cli/command.fixture.ts';
import { type Message, render, spellError } from '../../../base/errors/index.ts';
import { runsOf } from '../../engine/theory.fixture.ts';
import { spellFlag } from '../../model/notation/to-flags.ts';
import { regionDelays } from '../../model/time/regions.ts';
import { readLatencyTables } from './read-table.ts';

/** Returns the table of a text, with all that was said about it. */
const read = (text: string, reading = {}, name = 't.csv') =>
  inFolder({ [name]: text }, async (folder) => {
    const said: string[] = [];
    const say = (line: Message) => void said.push(render(line, spellFlag).replace(folder, ''));
    const context = { pathOf: (path: string) => join(folder, path), onRead: say, warn: say };
    const regions = (await readLatencyTables(name, reading, context)).get(name);
    return { ...regions, said: said.join('\n') };
  });
const problemOf = (text: string, reading = {}) =>
  read(text, reading).then(
    () => 'no error',
    (error) => spellError(error, spellFlag).message,
  );
/** Returns the numbers of a table, with a bar between its rows. */
const cellsOf = async (text: string, reading = {}) =>
  (await read(text, reading)).ms.map((row) => row.join(' ')).join('|');

test('reads a pair of sites in each form', async () => {
  for (const text of [
    'from,to,ms\na,b,42.5\n',
    'a,b,42.5\nB,A,42.5\n',
    'a b 42.5ms\n',
    'from,to,num_pings,n_rtt,rtt_cnt,rtt\na,b,9,9,9,85\n',
    'from,to,avg_rtt_of_5_probes\na,b,85\n',
    '{"a": {"b": 42.5}}',
    '```json\n{"a": {"b": 42.5}}\n```\n',
    '{"unit": "s", "a": {"a": null, "b": "0.0425"}, "b": null}',
    '{"metadata": {"unit": "microseconds", "rtt": false}, "data": {"a": {"b": 42500}, "b": {}}}',
    '{"sites": [{"id": "a"}], "pingData": {"a": {"b": {"min": "80", "avg": "85"}}, "b": {}}}',
    '{"rtt_ms": {"a": {"b": [80, 85, 900]}, "b": {"a": []}}}',
    '[{"region": "a", "averages": [{"regionTo": "b", "average": 42.5}]}, {"region": "b"}]',
    '[{"src": "a", "dst": "b", "rtt": {"avg": 85, "cnt": 7}}]',
    '{"first": {"from": "a", "to": "b", "ms": 42.5}}',
    '{"from": "a", "to": "b", "ms": 40}\n{"from": "a", "to": "b", "ms": 45}\n',
    '{"from": {"0": "a"}, "to": {"0": "b"}, "ms": {"0": 42.5}}',
    'from,to,rtt_5_probes,max_rtt\na,b,85,200\n',
    '{"columns": ["b", "a"], "index": ["a", "b"], "data": [[42.5, 1], [1, 42.5]]}',
    '{"sites": ["a", "b"], "rtt_us": [[2000, 85000], [85000, 2000]]}',
    '[{"name": "a", "rtt_us": {"b": {"avg": 85000}}}, {"name": "b"}]',
    '{"names": ["a", "b"], "ms": [[1, 42.5], [42.5, 1]]}',
    'Latencies,,,\n,,,\nfrom,,to,ms\na,,b,42.5\n',
    '\uFEFFlatency (ms);source;target\r\n42,5;a;b\r\n',
    ',from,to,ms\n0,a,b,42.5\n',
    ',a,b\na,,42.5\nb,,\n',
    'region\ta\tb\nb\t42.5\t-\na\t1\t42.5\n',
    'a b\na 1 42.5\nb 42.5 1\n',
    'a,b\n1,42.5\n42.5,1\n',
    'sep=;\nclient;server;value\na;b;42,5\n',
    'from,to,rtt_ms\na,b,85\n',
    'from,to,latency (s)\na,b,0.0425\n',
    'from,to,latency_s\na,b,42500 us\n',
    '# Pings in microseconds, every 10 seconds\na,b,85000\n',
    '# One-way times: half of the round trip\na,b,42.5\n',
    '# measured from a client in us-east-1, timestamps in seconds\nfrom,to,latency\na,b,42.5\n',
    'from,to,latency_ms,ping_count\na,b,42.5,3\n',
    'from,to,latency_us_avg\na,b,42500\n',
    'from,to,ms\na,b,42\na,b,0\na,b,0\na,b,43\n',
    'from_cloud,from_region,to_region,ms\naws,a,b,42.5\n',
    ',a,b,Avg RTT\na,,42.5,9\nb,42.5,,9\n',
    'Latency to East US\nfrom,to,value\na,b,42.5\n',
    'RTT/2,a,b\na,,42.5\nb,42.5,\n',
    'source,destination,timestamp,min,avg,max,mdev\na,b,2020-07-19 00:00:00,80,85,99,3.5\n',
    'from_cloud,from_region,to_cloud,to_region,jitter_ms,median_ms\naws,a,aws,b,3,42.5\naws,b,aws,a,3,42.5\n',
    'from,to,ms\na,b,40\na,b,timeout\nfrom,to,ms\na,b,45\na,b,900\na,b,1\n',
    ',a,b,Average\na,,42.5,42.5\nb,42.5,,42.5\nAverage,42.5,42.5,\n',
    '# Ping times\n\nSee below.\n\n| from | to | ms |\n|--|--|--:|\n| **a** | [b](b.md) | 85 |\n\nThe end | of it\n',
  ]) {
    const { names, ms } = await read(text);
    assert.equal(
      [names, ms.flat()],
      [
        ['a', 'b'],
        [1, 42.5, 42.5, 1],
      ],
      text,
    );
  }
});

test('tells the names of a matrix from its numbers', async () => {
  for (const text of [
    'from,a,b,c\na,0,4,9\nb,4,0,7\nc,9,7,0\n',
    '0 4 9\n4 0 7\n9 7 0\n',
    '0,4,9,\n4,0,7,\n9,7,0,\n',
    ',0,1,2\n0,0,4,9\n1,4,0,7\n2,9,7,0\n',
    '0,1,2,3\n1,0,4,9\n2,4,0,7\n3,9,7,0\n',
    'id,10,20,30\n30,9,7,0\n10,0,4,9\n20,4,0,7\n',
    'a,b,c,site\n0,4,9,a\n4,0,7,b\n9,7,0,c\n',
    '```csv\n,a,b,c,notes\na,0,4,9,new\nb,4,0,7,old\nc,9,7,0,old\n```\n',
    'a,0,4,9\nb,4,0,7\nc,9,7,0\n',
    '0 4 9\n0 0 7\n0 0 0\n',
    ',a,b,c\na,0,0,0\nb,4,0,0\nc,9,7,0\n',
    ',a,b,c\na,0,4,0\nb,4,0,7\nc,9,-1,0\n',
  ])
    assert.is(await cellsOf(text), '0 4 9|4 0 7|9 7 0', text);
  assert.is(await cellsOf('0 1 4\n0 2 9\n1 2 7\n'), '1 4 9|4 1 7|9 7 1');
  assert.is(await cellsOf('from,a,b,c\na,0,1,2\nb,3,4,5\nc,6,7,8\n'), '0 1 2|3 4 5|6 7 8');
});

test('keeps a zero that may be meant, with a warning', async () => {
  const { ms, said } = await read('a,b,0\na,c,50\nb,c,50\n');
  assert.is(ms[0][1], 0);
  assert.match(said, /are 0, for example between "a" and "b"/);
  assert.is(await cellsOf('a,b,50\na,c,50\nc,b,0\n'), '1 50 50|50 1 0|50 0 1');
});

test('says in one line what it has read', async () => {
  const { said } = await read(
    'from,to,min_rtt,avg_rtt_us\na,b,1,8000\na,b,1,6000\na,c,1,\nb,d,1,2000\na,d,1,9000\n',
  );
  assert.match(
    said,
    /^[/\\]t.csv: latencies between 3 sites; column "avg_rtt_us" by "from" and "to", medians of 4 samples; in us, round trips halved; 1 to 4.5 ms one way; skipped for lack of data: "c"; called table:\w{8} in results$/,
  );
});

test('refuses one-way times that look like round trips, until a flag decides', async () => {
  assert.match(await problemOf('a,b,340\n'), /reach 340 ms.*--round-trip false/);
  assert.match(await read('a,b,34\n', {}, 'pings.csv').catch(String), /name suggests round trips/);
  assert.not.match((await read('a,b,340\n', { roundTrip: false })).said, '\n');
});

test('warns once of the sites that are on only one side of a matrix', async () => {
  const { names, said } = await read(',a,b,paris\na,1,2,3\nb,2,1,4\ntokyo,5,6,7\n');
  assert.equal(names, ['a', 'b', 'paris', 'tokyo']);
  const [, ...warnings] = said.split('\n');
  assert.is(warnings.length, 1);
  assert.match(warnings[0], 'no column for "tokyo", and a column but no row for "paris"');
});

test('estimates a few missing pairs by the fastest relay', async () => {
  const { ms, said } = await read('a,b,1\na,c,2\nb,c,2\nb,d,9\nc,d,5\n');
  assert.is(ms[0][3], 7);
  assert.match(said, /1 of the 6 pairs.*7 ms between "a" and "d"/);
});

test('keeps apart sites whose names differ only in their punctuation', async () => {
  for (const [one, other] of [
    ['us-east-1', 'us-east1'],
    ['10.1.11.1', '10.11.1.1'],
  ]) {
    const { names } = await read(`${one},${other},5\n${one},c,6\n${other},c,7\n`);
    assert.equal(names, [one, other, 'c']);
  }
  assert.is(await cellsOf(',eastus,westus\nEast US,2,30\nWest US,31,3\n'), '2 30|31 3');
});

test('an ambiguous table names a flag that works', async () => {
  for (const [text, flag, reading, ms] of [
    ['from,to,tcp_ms,udp_ms\na,b,4,6\n', '--latency-column tcp_ms', { latencyColumn: 'tcp_ms' }, 4],
    [
      'from,to,delay_ms,rtt_ms\na,b,4,8\n',
      '--latency-column delay_ms',
      { latencyColumn: 'delay_ms' },
      4,
    ],
    ['from,to,ms,avg_queue_delay\na,b,4,1\n', '--latency-column ms', { latencyColumn: 'ms' }, 4],
    ['from,to,jitter_ms\na,b,4\n', 'with --latency-column', { latencyColumn: 'jitter_ms' }, 4],
    ['a,b,4,6\nb,a,4,6\n', 'with --latency-column', { latencyColumn: '3' }, 4],
    ['# Round trips, not one-way\na,b,4\n', '--round-trip to halve', { roundTrip: true }, 2],
    [
      '# In seconds (the old file was in ms)\na,b,0.04\n',
      '--latency-unit s',
      { latencyUnit: 's' },
      40,
    ],
  ]) {
    assert.match(await problemOf(text), flag);
    assert.is((await read(text, reading)).ms[0][1], ms);
  }
});

test('says what is wrong with a table, and where', async () => {
  const many = Array.from({ length: 2501 }, (_, site) => `r${site},r0,1\n`).join('');
  for (const [text, problem] of [
    ['', /empty: write rows in the form "from,to,ms"/],
    ['from,to,ms\n', /has no latencies/],
    ['a,b\nc,d\n', /not a latency table/],
    ['a,b,note,ms\nx,y,ok,4', /any of the columns "a", "b", "note": call two/],
    ['{"a": 1}', /this is not a table: write a record for each pair/],
    ['{"a": {"b": 1},\n\n\n"b": {"a": "slow"}}', /line 4: the latency from "b" to "a" is "slow"/],
    [
      '{"p50": {"a": {"b": 1}, "b": {}}, "p99": {"a": {"b": 2}, "b": {}}}',
      /any of the keys "p50", "p99"/,
    ],
    ['from,to,rtt_cnt\na,b,400', /none of the columns .* name it with --latency-column$/],
    ['0 1 2 3\n1 0 4 5.5\n', /has 2 rows of 4 numbers/],
    ['a,b,5\nb,c,6\n', /no latency between "a" and "c"/],
    ['a,b,5\na,c,4e6\n', /t.csv, line 2.*from "a" to "c" is "4e6"/],
    ['a,b,"1,234"\n', /without thousands separators/],
    ['a;b;1.000\nb;a;2,5\n', /line 2.*has a point, but "2,5" has a decimal comma/],
    ['a,b,5\na,,5\n', /"" is not/],
    [',rome,london\nrome,1,2\nlondn,3,4\n', /line 3: the row "londn" has no column/],
    [',a,b\na,1,2\nb,3,4\na,1,2\n', /line 4: the row "a" already appears in line 2/],
    ['a,b,slow\nb,a,5\n', /line 1.*is "slow"/],
    [
      'a|b|ms\n--|--|--\nc|d|1\n\na|b|ms\n--|--|--\nc|d|2',
      /line 5: a second table.*line 7 has a second value/,
    ],
    ['a|b|ms\n--|--|--\nc|d|1\n\nsite|note\n--|--\n', /line 5: a second table.*heading is not "a"/],
    [many, /more than 2500 sites/],
  ])
    assert.match(await problemOf(text), problem);
});

test('every form of a random table gives its numbers, also when they are packed', async () => {
  const size = fc.oneof(fc.integer({ min: 2, max: 6 }), fc.constant(101));
  const forms = fc.record({
    size,
    seed: fc.nat(1000),
    form: fc.constantFrom('pairs', 'matrix', 'bare', 'markdown'),
    separator: fc.constantFrom(',', ';', '\t', ' ', '|'),
    title: fc.constantFrom('', 'Round-trip times\n', '# RTT in ms\n'),
    end: fc.constantFrom('\n', '\r\n'),
  });
  const property = fc.asyncProperty(forms, async ({ size, seed, form, separator, title, end }) => {
    const names = Array.from({ length: size }, (_, site) => `s${site}`);
    const ms = names.map((_, from) =>
      names.map((_, to) => (from === to ? 0 : 2.25 + ((seed + 31 * from + 17 * to) % 200))),
    );
    const named = [['site', ...names], ...ms.map((row, from) => [names[from], ...row])];
    const rows = {
      pairs: [
        ['from', 'to', 'ms'],
        ...ms.flatMap((row, from) => row.map((cell, to) => [names[from], names[to], cell])),
      ],
      matrix: named,
      bare: ms,
      markdown: named.toSpliced(
        1,
        0,
        named[0].map(() => '---'),
      ),
    }[form];
    // With blanks between cells, a plain title cannot be told from a row of names.
    const above = separator === ' ' && title[0] === 'R' ? `# ${title}` : title;
    const text =
      above + rows.map((row) => row.join(form === 'markdown' ? ' | ' : separator)).join('\n');
    const { said: _, ...regions } = await read(text.replaceAll('\n', end));
    assert.equal(
      [...regionDelays(regions)],
      ms.flat().map((cell) => cell * (title ? 500 : 1000)),
    );
  });
  await fc.assert(property, { seed: 1, numRuns: runsOf(40, 150) });
});

test('joins the parts of a Markdown matrix, by columns and by rows', async () => {
  const part = (head, ...rows) =>
    `## More\n\n|from|${head}|\n|--|--|\n${rows.map((row) => `|${row}|\n`).join('')}\n`;
  for (const text of [
    part('a|b', 'a|1|2', 'b|4|5', 'c|7|8') + part('c', 'c|9', 'a|3', 'b|6'),
    part('a|b|c', 'a|1|2|3') + part('c|a|b', 'b|6|4|5', 'c|9|7|8'),
  ])
    assert.is(await cellsOf(text), '1 2 3|4 5 6|7 8 9');
});

test('a zero stays between sites in the same place, and where it cannot be estimated', async () => {
  assert.match(
    await cellsOf(',a,b,c,d\na,0,0,50,80\nb,0,0,52,79\nc,50,52,0,9\nd,80,79,9,0\n'),
    /^0 0 50 80/,
  );
  assert.match((await read('a,b,0\na,c,10\nb,c,100\n')).said, '2 latencies are 0');
});

test('a file name may begin with a digit', async () => {
  for (const name of ['1st-digit-a.dat', '2024.dat', '5g_sites', '3-sites.csv'])
    assert.equal((await read('a b 10\n', {}, name)).names, ['a', 'b']);
});

test('small numbers are doubted only if their unit is assumed', async () => {
  assert.match(await problemOf('a,b,0.2\n'), 'may be seconds (200 ms one way)');
  for (const text of ['from,to,ms\na,b,0.2\n', 'a,b,0.2ms\n', 'a,b,2\n'])
    assert.not.match((await read(text)).said, 'seconds');
});

test('reads YAML, whose comments are its title', async () => {
  for (const end of ['\n', '\r\n', '\r']) {
    const text = ['# Round trips', '2:', '  1: 85', '1: {}'].join(end);
    const { names, ms } = await read(text, {}, 't.yaml');
    assert.equal([names, ms[0][1]], [['2', '1'], 42.5]);
  }
});

test.run();

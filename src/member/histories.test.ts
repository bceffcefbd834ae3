/**
 * Random histories of writes and faults, against a model. GOSSIP_RUNS=full tries 1,000 of them, and
 * GOSSIP_SEEDS=FIRST-LAST those seeds.
 *
 * Entries may expire, or be ephemeral. Nodes stay away for long, and restart empty, from old backups, from edited ones,
 * or from those of an earlier release. Seeds are absent, and backups are opened beside the cluster. Members have zones,
 * and tags that change. Some deaths close the port, and others are silent. In most histories, nodes forget their
 * tombstones within moments.
 */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  type Backup,
  below,
  type Change,
  createModel,
  NO_BACKUP,
  oneOf,
  type Start,
} from './history-model.fixture.ts';
import { type Network, type TestNode, TOKEN, withNetwork } from './network.fixture.ts';
import { RETENTION } from './store/tombstones.ts';
import { createSeal } from './wire/seal.ts';

const HISTORIES = process.env.GOSSIP_RUNS === 'full' ? 500 : 10;
const [FIRST, LAST] = process.env.GOSSIP_SEEDS?.split('-').map(Number) ?? [1, HISTORIES];
const STEPS = 80;
/** Before a rotation, and its steps: accept, switch, retire. */
const TOKENS = [
  { peerToken: TOKEN },
  { peerToken: TOKEN, acceptedPeerToken: `${TOKEN}-2` },
  { peerToken: `${TOKEN}-2`, acceptedPeerToken: TOKEN },
  { peerToken: `${TOKEN}-2` },
];
const YEAR = 365 * 86_400_000;
const SKEWS = [0, 0, 30, -2000, 3_600_000, -86_400_000, 10 * YEAR, -10 * YEAR];
const ZONES = [undefined, 'east', 'west'];
const TTLS = [0, 0, 0, 0, 200, 3000, 30_000, YEAR];
const GRACES = [1, 50, 1000, 8000];
/** The smaller one holds two tombstones. */
const BUDGETS = [150, RETENTION.maxBytes];
const USUAL = { ...RETENTION };
/** One such value fills the first page of a call. */
const LARGE = 20_000;

type Kind = 'members' | 'graph';

interface Site {
  readonly name: string;
  readonly neighbors: string[];
  /** The states from which it may restart. The first is empty. */
  readonly backups: Backup[];
  rotation: number;
  node?: TestNode;
  isStopping?: boolean;
  /** Those that its current start has set last. */
  tags?: Record<string, string>;
  start?: Start;
  /** It does not start before this step. */
  awayUntil: number;
}

const isUp = ({ node }: Site) => node !== undefined && !node.isDead;

/** Returns the sites of a connected graph. For some edges, only one end lists the other. */
function drawSites(count: number): Site[] {
  const sites: Site[] = [];
  for (const name of 'abcdef'.slice(0, count)) {
    const others = [...new Set(sites.length > 0 ? [oneOf(sites), oneOf(sites)] : [])];
    for (const other of others) if (name === 'b' || below(3) > 0) other.neighbors.push(name);
    const neighbors = others.map((other) => other.name);
    sites.push({ name, neighbors, backups: [NO_BACKUP], rotation: 0, awayUntil: 0 });
  }
  return sites;
}

/** Changes the tags of a node, or pauses it. */
async function disturb(network: Network, site: Site): Promise<void> {
  if (below(2)) {
    site.node!.pausedUntil = network.now() + oneOf([500, 3000, 5500]);
    return;
  }
  site.tags = { at: `${network.now()}` };
  await site.node!.setTags(site.tags);
}

/** All survivors list the same statuses, in which exactly the survivors are alive, with their latest tags. */
function checkStatuses(survivors: Site[]): void {
  const describe = ({ node }: Site) =>
    node!.listMembers().map(({ name, status }) => `${name} ${status}`);
  // Nodes forget former members by their own clocks, of which some are years apart.
  const gone = new Set(survivors.flatMap(describe).filter((text) => !text.endsWith('alive')));
  assert.is(new Set([...gone].map((text) => text[0])).size, gone.size, [...gone].join());
  for (const { name, node } of survivors) {
    const present = node!
      .listMembers()
      .filter(({ status }) => status !== 'failed' && status !== 'left');
    assert.equal(
      present.map(({ name, status, tags }) => [name, status, tags]),
      survivors.map(({ name, tags }) => [name, 'alive', tags]),
      `at ${name}`,
    );
  }
}

/** Nodes forget at different moments, which must cause no repair. */
async function checkQuiet(network: Network): Promise<void> {
  const reader = createSeal('reader', [TOKEN, `${TOKEN}-2`]);
  const { length } = network.sent;
  await network.pass(3000);
  const notes = network.sent.slice(length).filter(({ from }) => !from.startsWith('copy'));
  const hashes = new Set(notes.map(({ message }) => reader.open(message)!.note.hash));
  assert.ok(hashes.size <= 1, 'the hashes differ');
}

/** Whatever came before, all know of a silent death within six periods, and of a closed port within one. */
async function checkDetection(network: Network, survivors: Site[]): Promise<void> {
  const [silent, killed, ...rest] = survivors;
  if (killed === undefined) return;
  silent.node!.isDead = true;
  await network.pass(6000);
  checkStatuses([killed, ...rest]);
  network.kill(killed.node!);
  await network.pass(1000);
  checkStatuses(rest);
}

async function readStamp(network: Network, node: TestNode, key: string): Promise<number> {
  const request = new Request('http://localhost/gossip.v1.EntryService/InspectEntry', {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'gossip-token': 'secret' },
    body: JSON.stringify({ key }),
  });
  return (await (await network.runAs(node, () => node.fetch(request))).json()).stamp ?? 0;
}

/** Plays a history, checks it, and returns its messages. With `isFull`, two nodes fill their stores while apart. */
async function play(network: Network, kind: Kind, isFull = false) {
  const sites = drawSites(isFull ? 2 : 3 + below(4));
  const padding = oneOf([0, 0, LARGE]);
  const keyCount = oneOf([4, 30]);
  const forgets = below(5) > 0;
  const appends = below(2) === 0;
  const model = createModel(network.now, forgets);
  const { changes, problems, describe, identify } = model;
  const starts: Start[] = [];
  const seeds = oneOf([['a'], ['a', 'b'], sites.map(({ name }) => name)]);
  const copies: TestNode[] = [];
  const readyNodes = new WeakSet<TestNode>();
  let step = 0;

  async function start(site: Site, backup = site.backups.at(-1)!): Promise<void> {
    const skew = below(2) ? backup.skew : oneOf(SKEWS);
    const start = model.begin(site.name, backup, skew);
    starts.push(start);
    const rotation = Math.min(...sites.map((other) => other.rotation + 1), TOKENS.length - 1);
    Object.assign(site, { start, rotation, isStopping: false, tags: {} });
    const storage = {
      load: () => backup.text,
      save: (text: string) => model.save(start, skew, text),
      append: appends
        ? (line) => model.save(start, skew, start.saved.text + line, line)
        : undefined,
    };
    if (forgets) Object.assign(RETENTION, { graceMs: oneOf(GRACES), maxBytes: oneOf(BUDGETS) });
    site.node = await network.start(site.name, {
      ...(kind === 'members' ? { join: seeds } : { neighbors: site.neighbors }),
      ...TOKENS[rotation],
      zone: oneOf(ZONES),
      storage: isFull ? undefined : storage,
      token: 'secret',
      skew,
      onEntry: (key, value) => model.show(start, key, value),
    });
    Object.assign(RETENTION, USUAL);
    for (const [key, value] of site.node.entries())
      if (!start.shown.has(key)) model.show(start, key, value);
    const { node } = site;
    node
      .ready()
      .then(() => readyNodes.add(node))
      .catch(() => {});
    await network.pass(0);
  }

  /** Opens a backup under its own name, at another address and with itself as its seed, and writes to it. */
  async function openCopy({ name, backups, rotation }: Site): Promise<void> {
    const { text } = backups.at(-1)!;
    if (kind === 'graph' || copies.length === 2) return;
    const host = `copy${copies.length}`;
    const storage = { load: () => text, save() {} };
    const own = { host, join: [host], advertise: `${host}:1`, storage };
    const copy = await network.start(name, { ...own, ...TOKENS[rotation] });
    copies.push(copy);
    copy.put('copied', host).catch(() => {});
    await network.pass(0);
  }

  /** Writes the keys in one batch. A size of null deletes one. */
  async function write({ node, start }: Site, sizes: Map<string, number | null>): Promise<void> {
    if (!readyNodes.has(node!)) return;
    const batch = { puts: [], deletes: [] };
    const seen = new Map(start!.stamps);
    const made = [...sizes].map(([key, size]): Change => {
      const ttlMs = isFull ? 0 : oneOf(TTLS);
      const isEphemeral = size !== null && kind === 'members' && !isFull && below(5) === 0;
      const endsAt = size === null ? 0 : network.now() + (ttlMs || Infinity);
      const change = { key, stamp: Infinity, endsAt, isEphemeral, writer: start };
      const value = `${changes.push(change) - 1}`.padEnd(12 + size!);
      if (size === null) batch.deletes.push({ key });
      else
        batch.puts.push({
          key,
          value,
          ttl: ttlMs ? `${ttlMs}ms` : undefined,
          ephemeral: isEphemeral,
        });
      return change;
    });
    try {
      await node!.write(batch);
    } catch ({ message }) {
      assert.ok(isFull && message.includes('the entries would take more'), message);
      changes.length -= made.length;
      return;
    }
    for (const change of made)
      model.settle(change, await readStamp(network, node!, change.key), seen.get(change.key));
  }

  function backUp({ backups, start }: Site): void {
    backups.push(start!.saved);
  }

  function kill(site: Site): void {
    if (below(2)) network.kill(site.node!);
    site.node!.isDead = true;
    site.start!.isOver = true;
    site.awayUntil = below(4) === 0 ? step + below(STEPS) : 0;
    backUp(site);
  }

  async function leave(site: Site): Promise<void> {
    const { node, start } = site;
    const last = [...start!.shown.values()];
    const deleted = [...start!.gone].filter(({ endsAt }) => endsAt === Infinity);
    const others = sites.filter((other) => other !== site && isUp(other) && !other.isStopping);
    const earlierStarts = starts.length;
    const heirs = others.map((other) => other.start!);
    site.isStopping = true;
    start!.isOver = true;
    await node!.close();
    kill(site);
    if (node!.lines.some((line) => line.startsWith('no neighbor that stays'))) return;
    const hasAll = (heir: Start) =>
      last.every((put) => model.keeps(heir, put, model.mayBeHidden)) &&
      deleted.every((put) => heir.shown.get(put.key) !== put || model.isDamaged(put.key));
    if (last.length > 0 && ![...heirs, ...starts.slice(earlierStarts)].some(hasAll))
      problems.push(`${site.name} left with writes, and did not say so`);
  }

  async function replay(): Promise<void> {
    // What the previous action has begun must go on in its own process.
    await network.pass(0);
    const request = oneOf(network.sent);
    if (request && !request.from.startsWith('copy'))
      network.deliver({ ...request, to: oneOf([request.to, oneOf(sites).name]) });
  }

  function changeNetwork(): void {
    const side = new Set(sites.filter(() => below(2)).map(({ name }) => name));
    const slowest = oneOf([20, 20, 600, 6000]);
    network.delay = () => Math.random() ** 3 * slowest;
    network.loss = oneOf([0, 0, 0.1, 0.4]);
    network.isCut = oneOf<Network['isCut']>([
      () => false,
      (from, to) => side.has(from) !== side.has(to),
      (from, to) => side.has(from) && !side.has(to),
    ]);
  }

  async function takeStep(site: Site): Promise<void> {
    const { backups, awayUntil } = site;
    if (!isUp(site) && step < Math.min(awayUntil, STEPS)) return;
    const backup = oneOf([backups[0], oneOf(backups), ...backups.slice(-2)]);
    if (!isUp(site)) return start(site, below(6) ? backup : model.edit(backup));
    if (site.isStopping) return;
    const draw = () => [`k${below(keyCount)}`, oneOf([0, padding, padding])] as const;
    const put = () => write(site, new Map([draw()]));
    const putMany = () => write(site, new Map(Array.from({ length: 8 }, draw)));
    const remove = (key = `k${below(keyCount)}`) => write(site, new Map([[key, null]]));
    async function removeMany(): Promise<void> {
      for (const key of [...site.start!.shown.keys()].slice(0, 4)) await remove(key);
    }
    const end = () => (below(2) ? kill(site) : void leave(site));
    const keep = () => (below(3) ? backUp(site) : openCopy(site));
    await oneOf([
      put,
      put,
      putMany,
      remove,
      removeMany,
      end,
      keep,
      changeNetwork,
      () => disturb(network, site),
    ])();
  }

  if (!isFull && below(4) === 0) {
    const drawOld = model.drawOldStates();
    for (const { name, backups } of [...sites, ...sites]) backups.push(drawOld(name));
  }
  for (const site of sites) if (isFull || below(4)) await start(site);
  await network.pass(isFull ? 4000 : oneOf([0, 11_000]));
  if (isFull) {
    network.isCut = () => true;
    for (let key = 0; key < 280; key++)
      await write(sites[key % 2], new Map([[`full${key}`, 65_000]]));
    network.isCut = () => false;
    await network.pass(10_000);
    assert.is(sites[0].node!.entries().size, 280, 'a merge is never refused');
  }
  for (; step < (isFull ? 12 : STEPS); step++) {
    await takeStep(oneOf(sites));
    for (let count = below(4); count > 0; count--) await replay();
    await network.pass(oneOf([0, 5, 30, 100, 300, 1000, below(8) ? 0 : 25_000]));
  }
  step = STEPS;
  await network.pass(6000);
  // Most earlier edits are overwritten by now.
  const edited = oneOf(sites);
  if (isUp(edited) && !isFull && below(2)) {
    kill(edited);
    await start(edited, model.edit(edited.backups.at(-1)!));
  }
  // A graph needs all its nodes to be connected, and members need a seed.
  for (const site of kind === 'graph' ? sites : [sites[0]]) if (!isUp(site)) await takeStep(site);
  const survivors = sites.filter(isUp);
  const reached = survivors.flatMap(({ start }) => [...start!.shown.values()]);
  const gone = survivors.flatMap(({ start }) => [...start!.gone]);
  const stamps = survivors.flatMap(({ start }) => [...start!.stamps]);
  Object.assign(network, { loss: 0, delay: () => 10, isCut: () => false });
  await network.pass(90_000);

  for (const copy of copies) assert.equal(copy.members(), [copy.name], 'a copy has met a member');
  assert.not(network.sent.some(({ from, to }) => from.startsWith('copy') && to !== from));
  if (kind === 'members') checkStatuses(survivors);
  // Where all nodes that have an entry were down, each goes by its own clock.
  const list = ({ node }: Site) =>
    [...node!.entries().values()]
      .filter((value) => !identify(value).isDoubted)
      .map((value) => value.replaceAll(' ', ''));
  for (const site of survivors) {
    const { name, node, neighbors, start } = site;
    const readiness = network.runAs(node!, () => node!.fetch(new Request('http://a/readyz')));
    await network.pass(1000);
    assert.is(await (await readiness).text(), 'ready\n', name);
    assert.equal(list(site), list(survivors[0]), `${name} has other entries`);
    assert.is(node!.entries().size, start!.shown.size, `${name} has not reported a change`);
    for (const put of reached) assert.ok(model.keeps(start!, put), `${name} lost ${describe(put)}`);
    for (const put of start!.shown.values()) {
      const isOver = put.endsAt < network.now() || (put.isEphemeral && put.writer!.isOver);
      const isBeaten = stamps.some(([key, stamp]) => key === put.key && stamp > put.stamp);
      if (isOver || gone.includes(put) || (isBeaten && !forgets))
        model.report(put.key, `${name} still shows ${describe(put)}`);
    }
    const isNear = (other: Site) =>
      other === site || neighbors.includes(other.name) || other.neighbors.includes(name);
    const members = (kind === 'graph' ? sites.filter(isNear) : survivors).map(({ name }) => name);
    assert.equal(node!.members(), members, `${name} has other members`);
  }
  assert.equal(problems, []);
  await checkQuiet(network);
  if (kind === 'members') await checkDetection(network, survivors);
  return network.sent;
}

for (const kind of ['members', 'graph'] as const) {
  for (let seed = FIRST; seed <= LAST; seed++) {
    test(`survivors get ready, converge, lose no write and bring none back: ${kind}, seed ${seed}`, async () => {
      const isFull = seed % 100 === (kind === 'members' ? 1 : 50);
      await withNetwork((network) => play(network, kind, isFull), seed);
    });
  }

  if (FIRST > 1) continue;
  test(`a seed repeats each message: ${kind}`, async () => {
    const record = async () => JSON.stringify(await withNetwork((network) => play(network, kind)));
    const first = await record();
    const foreign = setInterval(() => Math.random(), 1);
    assert.ok(first === (await record().finally(() => clearInterval(foreign))));
  });
}

test.run();

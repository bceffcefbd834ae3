/**
 * Random histories of writes and faults, against a model of the stamps. GOSSIP_RUNS=full tries 1,000 of them.
 *
 * Nodes restart with and without their states, seeds are absent, and backups are opened beside the cluster. Members have
 * zones, and tags that change. Some deaths close the port, and others are silent.
 *
 * Each value is written once, and each key is deleted at most once, so `onEntry` shows which write a node holds.
 */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type Network, type TestNode, TOKEN, withNetwork } from './network.fixture.ts';

const HISTORIES = process.env.GOSSIP_RUNS === 'full' ? 500 : 10;
const STEPS = 80;
/** Before a rotation, and its steps: accept, switch, retire. */
const TOKENS = [
  { peerToken: TOKEN },
  { peerToken: TOKEN, acceptedPeerToken: `${TOKEN}-2` },
  { peerToken: `${TOKEN}-2`, acceptedPeerToken: TOKEN },
  { peerToken: `${TOKEN}-2` },
];
const SKEWS = [0, 0, 30, -2000, 3_600_000, -86_400_000];
const ZONES = [undefined, 'east', 'west'];
/** Three such values fill the first page of a call. */
const LARGE = 20_000;

type Kind = 'members' | 'graph';
/** The stamp that a node holds for each key. */
type Stamps = Map<string, number>;

/** A saved state, with the stamps that it holds. */
interface Backup {
  readonly text?: string;
  readonly stamps: Stamps;
}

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
  saved?: Backup;
  stamps: Stamps;
}

const below = (count: number) => Math.floor(Math.random() * count);
const oneOf = <Item>(items: readonly Item[]) => items[below(items.length)];
const identify = (key: string, value = 'deleted') => `${key} ${value.slice(0, 12)}`;
const isUp = ({ node }: Site) => node !== undefined && !node.isDead;

/** Returns the sites of a connected graph. For some edges, only one end lists the other. */
function drawSites(count: number): Site[] {
  const sites: Site[] = [];
  for (const name of 'abcdef'.slice(0, count)) {
    const others = [...new Set(sites.length > 0 ? [oneOf(sites), oneOf(sites)] : [])];
    for (const other of others) if (name === 'b' || below(3) > 0) other.neighbors.push(name);
    const neighbors = others.map((other) => other.name);
    const backups = [{ stamps: new Map() }];
    sites.push({ name, neighbors, backups, rotation: 0, stamps: new Map() });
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
  // Nodes forget former members by their own clocks, of which some are a day apart.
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

/** Plays a history, checks it, and returns its messages. With `isFull`, two nodes fill their stores while apart. */
async function play(network: Network, kind: Kind, isFull = false) {
  const sites = drawSites(isFull ? 2 : 3 + below(4));
  const padding = oneOf([0, LARGE]);
  const keyCount = oneOf([4, 30]);
  const stampOf = new Map<string, number>();
  /** The stamps of every start of every node. */
  const starts: Stamps[] = [];
  const problems: string[] = [];
  const seeds = oneOf([['a'], ['a', 'b'], sites.map(({ name }) => name)]);
  const copies: TestNode[] = [];
  const readyNodes = new WeakSet<TestNode>();

  async function start(site: Site, backup = site.backups[0]): Promise<void> {
    const stamps = new Map(backup.stamps);
    starts.push(stamps);
    const rotation = Math.min(...sites.map((other) => other.rotation + 1), TOKENS.length - 1);
    Object.assign(site, { stamps, rotation, saved: backup, isStopping: false, tags: {} });
    const save = (text: string) => (site.saved = { text, stamps: new Map(stamps) });
    site.node = await network.start(site.name, {
      ...(kind === 'members' ? { join: seeds } : { neighbors: site.neighbors }),
      ...TOKENS[rotation],
      zone: oneOf(ZONES),
      storage: isFull ? undefined : { load: () => backup.text, save },
      skew: oneOf(SKEWS),
      onEntry(key, value) {
        const stamp = stampOf.get(identify(key, value))!;
        if (!(stamp >= (stamps.get(key) ?? 0))) problems.push(`${site.name} went back in ${key}`);
        stamps.set(key, stamp);
      },
    });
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

  async function write({ node, stamps }: Site, key: string, size: number | null): Promise<void> {
    if (!readyNodes.has(node!)) return;
    const value = size === null ? undefined : `${stampOf.size}`.padEnd(12 + size);
    if (stampOf.has(identify(key, value))) return;
    const clock = network.runAs(node!, Date.now) * 1000;
    stampOf.set(identify(key, value), Math.max(clock, (stamps.get(key) ?? 0) + 1));
    if (value === undefined) return node!.delete(key);
    await node!.put(key, value).catch(({ message }) => {
      assert.ok(isFull && message.includes('the entries would take more'), message);
    });
  }

  function backUp({ backups, saved }: Site): void {
    backups.push(saved!);
  }

  function kill(site: Site): void {
    if (below(2)) network.kill(site.node!);
    site.node!.isDead = true;
    backUp(site);
  }

  async function leave(site: Site): Promise<void> {
    const { node, stamps } = site;
    const last = [...stamps];
    const others = sites.filter((other) => other !== site && isUp(other) && !other.isStopping);
    const earlierStarts = starts.length;
    const heirs = others.map((other) => other.stamps);
    site.isStopping = true;
    await node!.close();
    kill(site);
    if (node!.lines.some((line) => line.startsWith('no neighbor that stays'))) return;
    const hasAll = (heir: Stamps) => last.every(([key, stamp]) => heir.get(key)! >= stamp);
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
    if (!isUp(site)) return start(site, oneOf([site.backups[0], ...site.backups.slice(-3)]));
    if (site.isStopping) return;
    const put = () => write(site, `k${below(keyCount)}`, oneOf([0, padding, padding]));
    async function putMany(): Promise<void> {
      for (let count = 0; count < 8; count++) await put();
    }
    const remove = () => write(site, `k${below(keyCount)}`, null);
    const end = () => (below(2) ? kill(site) : void leave(site));
    const keep = () => (below(3) ? backUp(site) : openCopy(site));
    await oneOf([
      put,
      put,
      putMany,
      remove,
      end,
      keep,
      changeNetwork,
      () => disturb(network, site),
    ])();
  }

  for (const site of sites) if (isFull || below(4)) await start(site);
  await network.pass(isFull ? 4000 : oneOf([0, 11_000]));
  if (isFull) {
    network.isCut = () => true;
    for (let key = 0; key < 280; key++) await write(sites[key % 2], `full${key}`, 65_000);
    network.isCut = () => false;
    await network.pass(10_000);
    assert.is(sites[0].node!.entries().size, 280, 'a merge is never refused');
  }
  for (let step = 0; step < (isFull ? 12 : STEPS); step++) {
    await takeStep(oneOf(sites));
    for (let count = below(4); count > 0; count--) await replay();
    await network.pass(oneOf([0, 5, 30, 100, 300, 1000, below(8) ? 0 : 25_000]));
  }
  await network.pass(6000);
  // A graph needs all its nodes to be connected, and members need a seed.
  for (const site of kind === 'graph' ? sites : [sites[0]]) if (!isUp(site)) await takeStep(site);
  const survivors = sites.filter(isUp);
  const reached = survivors.flatMap(({ stamps }) => [...stamps]);
  Object.assign(network, { loss: 0, delay: () => 10, isCut: () => false });
  await network.pass(90_000);

  assert.equal(problems, []);
  for (const copy of copies) assert.equal(copy.members(), [copy.name], 'a copy has met a member');
  assert.not(network.sent.some(({ from, to }) => from.startsWith('copy') && to !== from));
  if (kind === 'members') checkStatuses(survivors);
  const list = ({ node }: Site) => [...node!.entries()].map((entry) => identify(...entry));
  for (const site of survivors) {
    const { name, node, neighbors, stamps } = site;
    const readiness = network.runAs(node!, () => node!.fetch(new Request('http://a/readyz')));
    await network.pass(1000);
    assert.is(await (await readiness).text(), 'ready\n', name);
    assert.equal(list(site), list(survivors[0]), `${name} has other entries`);
    for (const [key, stamp] of reached) assert.ok(stamps.get(key)! >= stamp, `${name} lost ${key}`);
    const isNear = (other: Site) =>
      other === site || neighbors.includes(other.name) || other.neighbors.includes(name);
    const members = (kind === 'graph' ? sites.filter(isNear) : survivors).map(({ name }) => name);
    assert.equal(node!.members(), members, `${name} has other members`);
  }
  if (kind === 'members') await checkDetection(network, survivors);
  return network.sent;
}

for (const kind of ['members', 'graph'] as const) {
  for (let seed = 1; seed <= HISTORIES; seed++) {
    test(`survivors get ready, converge and lose no write: ${kind}, seed ${seed}`, async () => {
      const isFull = seed % 100 === (kind === 'members' ? 1 : 50);
      await withNetwork((network) => play(network, kind, isFull), seed);
    });
  }

  test(`a seed repeats each message: ${kind}`, async () => {
    const record = async () => JSON.stringify(await withNetwork((network) => play(network, kind)));
    const first = await record();
    const foreign = setInterval(() => Math.random(), 1);
    assert.ok(first === (await record().finally(() => clearInterval(foreign))));
  });
}

test.run();

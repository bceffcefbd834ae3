/** node virtual-members.ts DELAY ZONES: members of Gossip in virtual time. virtual-cluster.ts describes the commands. */
import { createInterface } from 'node:readline';
import { inVirtualTime } from '../../src/member/virtual-time.fixture.ts';
import type { EmbeddedNode } from '../../src/node/options.ts';
import { createService, WEB_PLATFORM } from '../../src/node/service.ts';
import { collectGarbage } from '../../testing/collect-garbage.ts';
import { createTally, type Tally } from './tally.ts';
import { createVirtualNetwork, type Host } from './virtual-network.ts';

interface Group {
  readonly tally: Tally;
  readonly members: { readonly host: Host; readonly node: EmbeddedNode }[];
}

const [delay, zones] = process.argv.slice(2).map(Number);
const answer = (value: unknown): void => console.log(JSON.stringify(value));
const emptyHeap = await collectGarbage();

await inVirtualTime(1, async (time) => {
  const network = createVirtualNetwork(time, delay);
  const groups: Group[] = [];
  let started = 0;
  let seed: string | undefined;

  async function start({ tally, members }: Group): Promise<void> {
    const host = network.addHost(`zone-${started % zones}`);
    seed ??= host.address;
    const options = {
      name: `n${started++}`,
      join: [seed],
      advertise: host.address,
      zone: host.zone,
      transport: host.transport,
      peerToken: '0123456789abcdef0123456789abcdef',
      onEntry: tally.onEntry,
      log: () => {},
    };
    const node = await time.runAs(host, () => createService(options, WEB_PLATFORM));
    void tally.follow(node);
    members.push({ host, node });
    await time.pass(0);
  }

  for await (const line of createInterface(process.stdin)) {
    const [command, argument, value, member] = line.split(' ');
    const number = Number(argument);
    if (command === 'add') {
      groups.push({ tally: createTally(number, time.now), members: [] });
      for (let count = 0; count < number; count++) await start(groups.at(-1)!);
    } else if (command === 'killed' || command === 'silent') {
      for (const { members } of groups.splice(-number))
        for (const { host } of members) network.fail(host, command);
    } else if (command === 'put') {
      const { host, node } = groups[0].members[Number(member)];
      void time.runAs(host, () => node.put(argument, value));
      await time.pass(0);
    } else if (command === 'pass') {
      await time.pass(number);
      answer(network.costs);
    } else if (command === 'status') answer(groups.map(({ tally }) => tally.describe(argument)));
    else {
      const memory = (await collectGarbage()) - emptyHeap;
      answer({ memory, connections: 2 * network.countConnections() });
    }
  }
});
process.exit();

/** What real processes say about each other after signals. */
import { isDeepStrictEqual } from 'node:util';
import { createClient } from '@connectrpc/connect';
import { createConnectTransport } from '@connectrpc/connect-web';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { MemberService } from '../../src/base/gen/gossip/v1/members_pb.ts';
import { needs } from '../../src/base/needs.fixture.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { until } from '../../testing/until.ts';
import { type Site, withSites } from './sites.ts';

const clientOf = ({ url }: Site) =>
  createClient(MemberService, createConnectTransport({ baseUrl: url }));

/** Waits until each of the sites lists a member with these fields. */
async function untilListed(sites: Site[], name: string, fields: object): Promise<void> {
  for (const site of sites) {
    await until(`${site.url} lists ${name} with ${JSON.stringify(fields)}`, async () => {
      // A new node may refuse until it is ready.
      if (!(await site.probe()).isReady) return false;
      const { members } = await clientOf(site).list({});
      const member = members.find((listed) => listed.name === name);
      return isDeepStrictEqual({ ...member, ...fields }, member);
    });
  }
}

async function untilAllAlive(sites: Site[]): Promise<void> {
  for (const { name } of sites) await untilListed(sites, name, { status: 'alive' });
}

const TRANSPORTS = {
  TCP: () => ({}),
  URLs: (site: Site, seed: Site) => ({
    JOIN: seed.url,
    ADVERTISE: site.url,
    PEER_PORT: undefined,
    PEER_TOKEN: '0123456789abcdef',
  }),
};

for (const [transport, place] of Object.entries(TRANSPORTS)) {
  needs(test, 'POSIX')(`${transport}: a frozen or killed member has failed until it is back`, () =>
    withSites(3, temporaryFolder(), async (sites) => {
      const [seed, other, victim] = sites;
      const start = (site: Site) => site.start({ GOSSIP_PERIOD: '200ms', ...place(site, seed) });
      await Promise.all(sites.map(start));
      await untilAllAlive(sites);

      victim.signal('SIGSTOP');
      await untilListed([seed, other], victim.name, { status: 'failed' });
      victim.signal('SIGCONT');
      await untilAllAlive(sites);

      await victim.stop('SIGKILL');
      await untilListed([seed, other], victim.name, { status: 'failed' });
      await start(victim);
      await untilAllAlive(sites);
    }),
  );
}

needs(test, 'POSIX')('a member that gets SIGTERM has left, and never fails', () =>
  withSites(3, temporaryFolder(), async (sites) => {
    const [seed, other, leaver] = sites;
    await Promise.all(sites.map((site) => site.start()));
    await untilAllAlive(sites);
    const synced = [seed, other].map(() => Promise.withResolvers<void>());
    const seen = [seed, other].map(async (site, index) => {
      const statuses = new Set<string>();
      for await (const { member, synced: isSynced } of clientOf(site).watch({})) {
        if (isSynced) synced[index].resolve();
        if (member?.name !== leaver.name) continue;
        if (member.tags.start === 'second') break;
        statuses.add(member.status);
      }
      // A busy machine may make any member suspect.
      return [...statuses].filter((status) => status !== 'suspect');
    });
    await Promise.all(synced.map(({ promise }) => promise));
    await leaver.stop();
    await untilListed([seed, other], leaver.name, { status: 'left' });
    await leaver.start({ TAGS: 'start=second' });
    for (const statuses of await Promise.all(seen)) assert.equal(statuses, ['alive', 'left']);
  }),
);

needs(test, 'POSIX')('an ephemeral entry follows its member, and a TTL outlasts a restart', () =>
  withSites(3, temporaryFolder(), async (sites) => {
    const [seed, other, owner] = sites;
    const start = (site: Site) => site.start({ GOSSIP_PERIOD: '200ms' });
    async function untilKeys(watchers: Site[], keys: string): Promise<void> {
      const list = async ({ call }: Site) => (await call('List')).entries?.map(({ key }) => key);
      for (const site of watchers)
        await until(`${site.name} has ${keys}`, async () => (await list(site))?.join() === keys);
    }
    await Promise.all(sites.map(start));
    await untilAllAlive(sites);
    const puts = [
      { key: 'brief', value: '', ttl: '100ms' },
      { key: 'hour', value: '', ttl: '1h' },
      { key: 'owned', value: '', ephemeral: true },
    ];
    assert.equal(await owner.call('Write', { puts }), {});
    await untilKeys(sites, 'hour,owned');

    owner.signal('SIGSTOP');
    await untilKeys([seed, other], 'hour');
    owner.signal('SIGCONT');
    await untilKeys(sites, 'hour,owned');

    await owner.stop('SIGKILL');
    await untilKeys([seed, other], 'hour');
    await start(owner);
    await untilAllAlive(sites);
    await untilKeys(sites, 'hour');
    assert.match((await owner.call('Get', { key: 'hour' })).ttl, /^3\d{3}(\.\d+)?s$/);
  }),
);

test('ZONE, TAGS and SetTags reach a member in another zone', () =>
  withSites(2, temporaryFolder(), async (sites, address) => {
    const [east, west] = sites;
    await Promise.all([
      east.start({ ZONE: 'east', TAGS: 'role=web,query=a=b' }),
      west.start({ ZONE: 'west' }),
    ]);
    const tags = { role: 'web', query: 'a=b' };
    await untilListed(sites, east.name, { address, zone: 'east', tags });
    await untilListed(sites, west.name, { zone: 'west', tags: {} });
    await clientOf(east).setTags({ tags: { role: 'db' } });
    await untilListed(sites, east.name, { zone: 'east', tags: { role: 'db' } });
  }));

test.run();

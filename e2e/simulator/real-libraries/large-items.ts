/** Gossipsub with large items, against go-libp2p-pubsub on one real link, and against Waku's runs in Shadow. */
import { type Section, shown, simulate, table } from './simulate.ts';

const LINK = { protocol: 'gossipsub', nodes: 2, source: 0, latency: '50ms', upload: '100Mbit' };
const ITEMS = {
  '16 KiB': { 'item-size': '16KiB' },
  '128 KiB': { 'item-size': '128KiB' },
  '128 KiB, 1 % loss': { 'item-size': '128KiB', loss: 0.01 },
  '1 MB': { 'item-size': '1MB' },
};
/** Mean milliseconds for each of ITEMS, and the streams that fit. */
const TRANSPORTS = [
  { name: 'go-libp2p-pubsub over TCP', times: ['151', '355', '944', '884'], streams: 'tcp' },
  { name: 'go-libp2p-pubsub over QUIC', times: ['55', '77', '679', '140'], streams: 'quic' },
  {
    name: 'plain TCP with BBR',
    times: ['', '103', '167', '137 (1 MiB)'],
    streams: 'retransmitted',
  },
];

const cut = (seconds: number, size: string) => ({
  items: 60,
  'item-interval': '1s',
  'item-size': size,
  partition: `0.5@10s-${10 + seconds}s`,
});
const LOSSES = [
  { name: 'a cut of 12 s', real: 'all, in 6 of 6 trials', flags: cut(12, '200B') },
  { name: 'a cut of 20 s', real: 'all, in 5 of 6 trials', flags: cut(20, '200B') },
  { name: 'a cut of 20 s, items of 16 KiB', real: '', flags: cut(20, '16KiB') },
  {
    name: 'a cut of 20 s, `--stream-timeout 10s`',
    real: '',
    flags: { ...cut(20, '200B'), 'stream-timeout': '10s' },
  },
  {
    name: '200 items of 128 KiB, 50 ms apart, on 10 Mbit/s',
    real: '56 % over TCP, 62 % over QUIC',
    flags: { items: 200, 'item-interval': '50ms', 'item-size': '128KiB', upload: '10Mbit' },
  },
];

/** Sets the measurements of two nodes beside ours. They are too few for a tolerance. */
export function compareOneLink(): Section {
  const times = TRANSPORTS.flatMap(({ name, times, streams }) => [
    [name, ...times],
    [
      `\`--streams ${streams}\``,
      ...Object.values(ITEMS).map((flags) => {
        // The first items of a run do not depend on the later ones, so they can be subtracted.
        const total = (items: number) =>
          items *
          simulate({ ...LINK, ...flags, streams, items, 'item-interval': '5s', repetitions: 100 })(
            'mean_ms',
          );
        return shown((total(13) - total(3)) / 10);
      }),
    ],
  ]);
  const shares = LOSSES.map(({ name, real, flags }) => [
    name,
    real,
    ...['tcp', 'quic'].map(
      (streams) => `${shown(100 * simulate({ ...LINK, ...flags, streams })('delivered'))} %`,
    ),
  ]);
  const text = `## Libraries on one link

Two nodes of go-libp2p-pubsub 0.19 ran on the link of the TCP measurements, at 50 ms one way and 100 Mbit/s, with items 3.5 to 8 s
apart. In Gossip, items are 5 s apart, and the figures cover the items 4 to 13 of 100 runs. The table has mean times in milliseconds.
They have no tolerance, and are only indications.

${table(['', ...Object.keys(ITEMS)], times)}

Gossip has neither the flow control of yamux nor the pacing of QUIC and BBR.

The next table shows the share of items delivered. In the first four rows, 60 items are sent 1 s apart, and the link is cut for a while.
The last row sends more than the link and the outbound queue can take. Where a row names no size,
Gossip's items have 200 B, and the size of the library's was not recorded.

${table(['', 'the library', '`tcp`', '`quic`'], shares)}

The library closed a cut connection after 25 to 40 s over TCP, and after 30 s over QUIC. It delivered 0 of 10 items of 1 MiB, without an
error; Gossip delivers them, with a warning.
`;
  return { text, misses: [] };
}

const WAKU = {
  protocol: 'gossipsub',
  nodes: 1000,
  peers: 50,
  redraw: 'graph',
  latency: '100ms',
  upload: '38Mbit',
  parameter: ['d=6', 'dLow=4', 'dHigh=8', 'floodPublish=true', 'idontwant=false', 'validate=12ms'],
  items: 10,
  'item-interval': '30s',
  repetitions: 2,
};
const SHADOW_MS = { '10kB': 358, '100kB': 679, '500kB': 1619 };
const WAKU_TOLERANCE = 0.25;

/** Compares with Waku's means. Only the first model, which is closest to Shadow's, has a tolerance. */
export function compareWaku(): Section {
  const misses: string[] = [];
  let meshDegree = 0;
  const models = [
    ['retransmitted', 'fifo'],
    ['tcp-no-idle-restart', 'fifo'],
    ['tcp', 'fifo'],
    ['retransmitted', 'fair'],
  ];
  const rows = models.map(([streams, uplink], index) => [
    `\`--streams ${streams} --uplink ${uplink}\``,
    ...Object.entries(SHADOW_MS).map(([size, real]) => {
      const ours = simulate({ ...WAKU, streams, uplink, 'item-size': size });
      const error = ours('mean_ms') / real - 1;
      const cell = `${shown(ours('mean_ms'))} (${error < 0 ? '' : '+'}${shown(100 * error)} %)`;
      meshDegree ||= ours('mesh_degree');
      if (index === 0 && !(Math.abs(error) <= WAKU_TOLERANCE))
        misses.push(`Waku, ${size}: ${cell}`);
      return cell;
    }),
  ]);
  const text = `## Waku in Shadow

Waku published arrival times of gossipsub in the Shadow simulator ([waku-org/research](https://github.com/waku-org/research),
\`rln-delay-simulations\`): 1,000 nodes with about 50 peers, a mesh of about 6, flood publishing, and 12 ms of validation. The times fit
links of 100 ms and 38 Mbit/s, although the configuration in that folder has other values. The means leave out the first message and
150 ms of proof time. The table has mean times in milliseconds. Gossip must be within ${100 * WAKU_TOLERANCE} % with the first settings:

${table(['', ...Object.keys(SHADOW_MS)], [['Shadow', ...Object.values(SHADOW_MS).map((time) => shown(time))], ...rows])}

Gossip has ${WAKU.repetitions} runs of ${WAKU.items} items, ${WAKU['item-interval']} apart, with \`${WAKU.parameter.join(' ')}\`.
Its mesh has ${shown(meshDegree, 1)} peers on average.
`;
  return { text, misses };
}

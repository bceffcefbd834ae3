import type { SettingName } from '../../../src/simulator/model/settings.ts';

const DRAWN_APART = 'drawRequest chooses it';
const WEIGHTS = 'it only tunes the weights of partners';
const NEEDS_FILE = 'it needs an input file';
const LIVE = 'live runs cannot be repeated';
const NO_EFFECT = 'it does not affect the runs';

/** The values of the settings that only epidemics have. */
export const EPIDEMIC_VALUES = {
  beta: ['0', '0.1', '0.3', '0.6', '1'],
  gamma: ['0', '0.2', '0.7', '1'],
} as const;

/** For each declared setting, the values of its flag, or the reason why it has none here. */
export const VALUES: Readonly<Record<SettingName, readonly string[] | string>> = {
  algorithm: ['default_memory'],
  aggregate: ['maximum', 'mean'],
  fanOut: ['3'],
  interest: ['feedback,counter,2', 'blind,coin,1'],
  ...EPIDEMIC_VALUES,
  tolerance: ['0.1'],
  schedule: ['asynchronous'],
  clock: ['degree'],
  runningFor: ['0', '1', '40'],
  start: ['source'],
  source: ['0', '1'],
  sources: ['2'],
  until: ['all', 'coverage=0.5', 'fixed=3'],
  redraw: ['run'],
  maxRounds: ['1', '50'],
  peers: ['2'],
  latency: ['1ms', '2s', '10ms..200ms', 'regions'],
  jitter: ['1ms', '200ms'],
  upload: ['20kbit', '10Mbit'],
  uplink: ['fifo'],
  mtu: ['68B', 'none'],
  streams: ['quic', 'reliable', 'retransmitted'],
  streamTimeout: ['1s', '2min'],
  items: ['0', '1', '2', '5', '60'],
  itemSize: ['1B', '400B'],
  itemInterval: ['0ms', '50ms', '1s', '20s'],
  warmUp: ['0s', '7s'],
  duration: ['1ms', '4s', '45s', '5min'],
  deadline: ['100ms', '30s'],
  period: ['1s'],

  nodes: DRAWN_APART,
  protocol: DRAWN_APART,
  preset: DRAWN_APART,
  faults: DRAWN_APART,
  seed: DRAWN_APART,
  repetitions: 'each relation chooses it',
  parameters: 'presets vary them',
  randomInitialization: 'it is an older form of "start"',
  readInterval: 'it needs a compiled program',
  factor: WEIGHTS,
  priorPartnerFactor: WEIGHTS,
  weightingParamA: WEIGHTS,
  favor: WEIGHTS,
  communities: WEIGHTS,
  measureDecimals: WEIGHTS,
  orderNodes: NEEDS_FILE,
  connect: NEEDS_FILE,
  nodeTable: NEEDS_FILE,
  regions: NEEDS_FILE,
  roundTrip: NEEDS_FILE,
  latencyUnit: NEEDS_FILE,
  latencyColumn: NEEDS_FILE,
  live: LIVE,
  measurement: LIVE,
  visualize: NO_EFFECT,
  simulationProperties: NO_EFFECT,
};

/** What a drawn setting needs beside it. */
export const COMPANIONS: Readonly<Record<string, object>> = {
  clock: { schedule: 'asynchronous' },
  tolerance: { aggregate: 'mean' },
  source: { start: 'source' },
  sources: { start: 'source' },
  interest: { start: 'source' },
  uplink: { upload: '1Mbit' },
};

import type { TimedProtocol } from 'gossip/protocols';

export default {
  summary: 'sends nothing',
  publish() {},
  receive() {},
} satisfies TimedProtocol;

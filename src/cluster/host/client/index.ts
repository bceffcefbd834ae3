export { createCaller, type Unary } from './caller.ts';
export { createHostClient, type HostClient, type Identity } from './host-client.ts';
export { resolveAll } from './resolve.ts';

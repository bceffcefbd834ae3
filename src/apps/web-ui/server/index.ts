/**
 * The server of the web UI. It serves the static files and gossip.v1.SimulationService on the same port.
 *
 * server.ts listens, and access.ts decides who may call which method. simulation-service.ts collects the handlers:
 * stored/ reads results, jobs/ runs simulations and the searches of best-service.ts, and hosts.ts watches hosts and
 * node services, and steps the latter. cluster-service.ts sends them news, lists and puts their entries, and
 * stops and restarts them.
 */
export type { NodeRights } from './hosts.ts';
export { pageFolder, readPageParts } from './page-folder.ts';
export { serveSimulations } from './server.ts';

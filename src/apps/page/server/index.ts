/**
 * The server of the page: its files, and gossip.v1.SimulationService on the same port.
 *
 * server.ts listens, and access.ts decides who may call what. simulation-service.ts collects the handlers: stored/ reads
 * results, jobs/ starts simulations and follows them, and hosts.ts watches the hosts of a cluster.
 */
export { offlineFolder, pageFolder, playgroundFolder } from './page-folder.ts';
export { serveSimulations } from './server.ts';

export { type HostOptions, type ServedHost, serveHost } from './serve-host.ts';

export { withEarlyHealthCheck } from './early-health-check.ts';
export { type AdmittedHandler, createGate, type GateRules, hasToken } from './gate/gate.ts';
export { createNameCheck, HEALTH_PATHS, isLocal, type NameSettings } from './gate/names.ts';
export { isProxied } from './gate/proxies.ts';
export type { HttpHandler } from './handler.ts';
export { type OnePort, serveOnePort } from './one-port.ts';
export type { Site } from './pages.ts';
export { metricsPage, textPage } from './pages.ts';
export { type ServedPages, servePages } from './serve-pages.ts';

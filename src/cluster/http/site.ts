import type { ConnectRouter } from '@connectrpc/connect';
import type { PageSource } from './pages.ts';

/** The services and pages that are served on a port. */
export interface Site {
  readonly routes: (router: ConnectRouter) => void;
  readonly pages: PageSource;
  /** Origins whose pages may call the services from a browser. */
  readonly allowOrigins: readonly string[];
}

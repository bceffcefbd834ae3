import type { DescMethod, DescService } from '@bufbuild/protobuf';
import type { ConnectRouter, ConnectRouterOptions, HandlerContext } from '@connectrpc/connect';
import { MAX_SMALL_MESSAGE_BYTES } from '../gate/message.ts';

/** A method with any other option is left to Connect's adapter. */
const KNOWN_OPTIONS = [
  'requestGate',
  'interceptors',
  'jsonOptions',
  'readMaxBytes',
  'compressMinBytes',
  'shutdownSignal',
] as const;
/** Connect's default. */
const COMPRESS_MIN_BYTES = 1024;

type Options = Pick<ConnectRouterOptions, (typeof KNOWN_OPTIONS)[number]>;
type Handler = (request: never, context: HandlerContext) => unknown;

export interface Route extends Options {
  readonly method: DescMethod;
  readonly handle: Handler;
  readonly readMaxBytes: number;
  readonly compressMinBytes: number;
}

/**
 * Runs a function that registers methods, and returns them by path. As in Connect, the last registration counts.
 *
 * @param router gets them too
 * @param defaults those of that router
 */
export function recordRoutes(
  register: (router: ConnectRouter) => void,
  router?: ConnectRouter,
  defaults?: Options,
): Map<string, Route> {
  const routes = new Map<string, Route>();

  function record(method: DescMethod, handle: Handler | undefined, options: Options = {}): void {
    const path = `/${method.parent.typeName}/${method.name}`;
    const isKnown = Object.keys(options).every((name) => KNOWN_OPTIONS.includes(name as never));
    if (handle === undefined || !isKnown) return void routes.delete(path);
    const limits = { readMaxBytes: MAX_SMALL_MESSAGE_BYTES, compressMinBytes: COMPRESS_MIN_BYTES };
    routes.set(path, { ...limits, ...defaults, ...options, method, handle });
  }

  const recorder: ConnectRouter = {
    handlers: router?.handlers ?? [],
    rpc(method, handle, options) {
      router?.rpc(method, handle, options);
      record(method, handle as Handler, options);
      return recorder;
    },
    service(
      service: DescService,
      handlers: Record<string, Handler | undefined>,
      options?: Options,
    ) {
      router?.service(service, handlers as never, options);
      for (const method of service.methods)
        record(method, handlers[method.localName]?.bind(handlers), options);
      return recorder;
    },
  };
  register(recorder);
  return routes;
}

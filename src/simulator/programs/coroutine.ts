/**
 * Runs a WebAssembly module as a coroutine that can be resumed synchronously.
 *
 * JavaScript Promise Integration (JSPI) suspends a module in an import until a promise settles. Normally the module
 * would continue only in a later microtask, but a protocol's handlers are synchronous. Therefore the instance, its
 * imports and its promises belong to a `node:vm` context with its own microtask queue, which runs whenever a script is
 * evaluated in that context.
 */
import { setFlagsFromString } from 'node:v8';
import { createContext, runInContext, Script } from 'node:vm';

type Import = (...parameters: never[]) => unknown;

/** What an import returns to suspend the module. */
export const SUSPEND = Symbol('suspend');

/** An instance of a module. Its methods return when the module is suspended, and throw when it ends. */
export interface Coroutine {
  readonly exports: WebAssembly.Exports;
  /** Calls the export `_start`. */
  start(): void;
  /** Continues the module, with `value` as the result of the import that suspended it. */
  resume(value: number): void;
  /** Unwinds the module's stack. V8 never frees a module that stays suspended. */
  close(): void;
}

interface Realm {
  readonly WebAssembly: typeof WebAssembly & {
    readonly Suspending?: new (call: Import) => Import;
    promising(exported: unknown): () => Promise<void>;
  };
  readonly Promise: PromiseConstructor;
  /** Wraps a function in a function of the context, because a function's context decides which queue runs it. */
  adopt<Call extends Import>(call: Call): Call;
  runMicrotasks(): void;
}

let shared: Realm | undefined;

function createRealm(): Realm {
  // Early releases of Node 24 have JSPI only behind this flag, which applies to contexts that are created later.
  const isEarly = !('Suspending' in WebAssembly) && process.versions.node.startsWith('24.');
  if (isEarly && !('Deno' in globalThis)) setFlagsFromString('--experimental-wasm-jspi');
  const context = createContext({}, { microtaskMode: 'afterEvaluate' });
  const globals: Omit<Realm, 'runMicrotasks'> = runInContext(
    '({ WebAssembly, Promise, adopt: (call) => (...parameters) => call(...parameters) })',
    context,
  );
  const empty = new Script('');
  return { ...globals, runMicrotasks: () => void empty.runInContext(context) };
}

/** Checks whether this runtime has JSPI. */
export function canSuspend(): boolean {
  shared ??= createRealm();
  return shared.WebAssembly.Suspending !== undefined;
}

/**
 * Instantiates a module that imports functions from one namespace. Requires `canSuspend()`.
 *
 * @param suspending the names of the imports that may return `SUSPEND`
 */
export function createCoroutine(
  module: WebAssembly.Module,
  namespace: string,
  imports: Readonly<Record<string, Import>>,
  suspending: readonly string[],
): Coroutine {
  shared ??= createRealm();
  const realm = shared;
  const { adopt, runMicrotasks } = realm;
  let suspended: PromiseWithResolvers<number> | null = null;
  let ending: { readonly error: unknown } | null = null;

  const wrapped = { ...imports };
  for (const name of suspending) {
    const call: Import = (...parameters) => {
      const result = imports[name](...parameters);
      if (result !== SUSPEND) return result;
      suspended = realm.Promise.withResolvers();
      return suspended.promise;
    };
    wrapped[name] = new realm.WebAssembly.Suspending!(adopt(call));
  }
  const { exports } = new realm.WebAssembly.Instance(module, { [namespace]: wrapped });

  function run(): void {
    runMicrotasks();
    if (ending !== null) throw ending.error;
  }

  return {
    exports,
    start() {
      const end = (error: unknown) => {
        ending = { error };
      };
      const onReturn = () => end(new Error('the program exited with status 0'));
      realm.WebAssembly.promising(exports._start)().then(adopt(onReturn), adopt(end));
      run();
    },
    resume(value) {
      suspended!.resolve(value);
      run();
    },
    close() {
      suspended?.reject(new Error('the node has stopped'));
      suspended = null;
      runMicrotasks();
    },
  };
}

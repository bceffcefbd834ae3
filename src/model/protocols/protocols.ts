import { inputError, nearest } from '../../base/errors/index.ts';
import { BUILTIN_PROTOCOLS } from './builtin-protocols.ts';
import type { Protocol } from './protocol.ts';

/** A protocol with its name and its origin. */
export interface LoadedProtocol {
  readonly name: string;
  readonly protocol: Protocol;
  /** Path of its file, or another name for messages. */
  readonly file: string;
  /** SHA-256 of the file of a custom protocol, in hex; null for a built-in one. */
  readonly sha256: string | null;
}

/** The available protocols: the built-in ones and the user's. */
export interface Protocols {
  /** Returns all names: the default, the other built-in ones, then the user's in alphabetical order. */
  names(): string[];
  /**
   * Returns the path of a protocol's file without running it; the name of a built-in one.
   *
   * @throws GossipError `input` if the protocol does not exist
   */
  fileOf(name: string): string;
  /**
   * Loads a protocol. Only files that existed when the protocols were opened can be loaded, so a name never becomes a
   * path.
   *
   * @param sha256 the expected LoadedProtocol.sha256; a file with another hash is not run. Without it, any file is
   * accepted
   * @throws GossipError `input` if the protocol does not exist, its file has another hash, or the file is not a protocol
   */
  load(name: string, sha256?: string | null): Promise<LoadedProtocol>;
}

/** The source of a custom protocol. */
export interface ProtocolOrigin {
  /** Path of its file, or another name for messages. */
  readonly file: string;
  /** Loads the protocol with its SHA-256; `wanted` is the `sha256` of Protocols.load. */
  load(wanted?: string | null): Promise<{ readonly protocol: Protocol; readonly sha256: string }>;
}

/** Creates the built-in protocols with these custom ones. */
export function createProtocols(own: ReadonlyMap<string, ProtocolOrigin> = new Map()): Protocols {
  const builtin = new Map<string, Protocol>(Object.entries(BUILTIN_PROTOCOLS));
  const names = [...builtin.keys(), ...own.keys()];
  return {
    names: () => [...names],
    fileOf(name) {
      if (!names.includes(name)) throw unknownProtocol(name, names);
      return own.get(name)?.file ?? name;
    },
    async load(name, wanted) {
      const origin = own.get(name);
      if (origin !== undefined) return { name, file: origin.file, ...(await origin.load(wanted)) };
      const protocol = builtin.get(name);
      if (protocol === undefined) throw unknownProtocol(name, names);
      if (typeof wanted === 'string') {
        throw inputError(
          `${name} is a built-in protocol, but a file with SHA-256 ${wanted} is expected`,
        );
      }
      return { name, protocol, file: name, sha256: null };
    },
  };
}

/** The built-in protocols. */
export const builtinProtocols: Protocols = createProtocols();

/** Returns the error for a protocol that does not exist. */
function unknownProtocol(name: string, names: readonly string[]): Error {
  const near = nearest(name, names);
  const meant = near === null ? '.' : `; did you mean ${near}?`;
  return inputError(
    `unknown protocol ${JSON.stringify(name.slice(0, 100))}${meant} Available: ${names.join(', ')}`,
  );
}

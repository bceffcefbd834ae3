import { inputError } from '../../base/errors/index.ts';
import {
  BUILTIN_PROTOCOLS,
  createProtocols,
  type Protocol,
  type Protocols,
} from '../../model/protocols/index.ts';
import { isProtocolName } from '../../model/protocols/name.ts';
import { protocolShape } from '../../model/protocols/shape.ts';

/** Replaces the SHA-256 of a protocol's file: a value has no file. */
const NO_FILE = '';

/** Returns the built-in and the custom protocols. Throws GossipError `input` if a name or a shape is invalid. */
export function protocolsWith(own: Readonly<Record<string, Protocol>>): Protocols {
  const origins = Object.entries(own).map(([name, protocol]) => {
    const file = `protocols.${name}`;
    if (Object.hasOwn(BUILTIN_PROTOCOLS, name)) {
      throw inputError(`${file}: ${name} is a built-in protocol; give yours another name`);
    }
    if (!isProtocolName(name)) {
      throw inputError(
        `${file}: a protocol's name has up to 63 lower case letters, digits, - and _, and begins with a letter`,
      );
    }
    const { error } = protocolShape.safeParse(protocol);
    if (error !== undefined) {
      const { path, message } = error.issues[0];
      throw inputError(`${[file, ...path].join('.')}: ${message}`);
    }
    return [name, { file, load: async () => ({ protocol, sha256: NO_FILE }) }] as const;
  });
  return createProtocols(new Map(origins));
}

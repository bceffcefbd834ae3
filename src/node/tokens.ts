/** Which tokens a node needs, and which must differ. */
import { isLoopback } from '../server/address.ts';
import { usesTls } from '../server/endpoint.ts';
import { type Contacts, isLocalNode, listAddresses } from '../transport/names.ts';
import type { NodeServiceOptions } from './options.ts';

/** Whoever records a sealed message can try out tokens at leisure. */
const MIN_NETWORK_TOKEN_LENGTH = 16;

type Options = Omit<NodeServiceOptions, 'neighbors'> & Contacts;
type NameOption = (option: string) => string;

/** Yields a sentence for each token that is missing or unsafe. */
export function* findTokenProblems(options: Options, nameOption: NameOption): Generator<string> {
  for (const key of ['peerToken', 'acceptedPeerToken'] as const) {
    if (options[key] !== undefined && options[key] === options.token)
      yield `${nameOption(key)} equals ${nameOption('token')}, so every neighbor could control this node: use two different tokens`;
  }
  if (options.readToken !== undefined) yield* findForReaders(options, nameOption);
  const find = options.period === undefined ? findWithoutPeriod : findWithPeriod;
  yield* find(options, nameOption);
}

function* findForReaders(options: Options, nameOption: NameOption): Generator<string> {
  if (options.token === undefined)
    yield `${nameOption('readToken')} needs ${nameOption('token')}, without which callers on this machine can also write: set both`;
  for (const key of ['token', 'peerToken', 'acceptedPeerToken'] as const) {
    if (options[key] === options.readToken)
      yield `${nameOption('readToken')} equals ${nameOption(key)}, so every reader could write: use two different tokens`;
  }
}

function* findWithoutPeriod(options: Options, nameOption: NameOption): Generator<string> {
  const { neighbors, token, peerToken, peerInsecure } = options;
  for (const key of ['acceptedPeerToken', 'advertise', 'onEntry'] as const) {
    if (options[key] !== undefined)
      yield `${nameOption(key)} works only for a node that takes its own turns: set ${nameOption('period')}, or remove it`;
  }
  const urls = neighbors.flatMap(({ address }) => (address?.url ? address : []));
  if (peerToken === undefined) {
    if (token !== undefined && urls.length > 0)
      yield `${nameOption('peerToken')} is missing, so with ${nameOption('token')}, this node would refuse its neighbors over HTTP: give it and them the same second secret in ${nameOption('peerToken')}`;
    return;
  }
  const exposed = urls.find((address) => !usesTls(address) && !isLoopback(address.host));
  if (exposed && !peerInsecure)
    yield `${nameOption('peerToken')} would cross the network unencrypted (${exposed.url}): use https:// in ${nameOption('neighbors')}, or set ${nameOption('peerInsecure')} to true`;
}

function* findWithPeriod(options: Options, nameOption: NameOption): Generator<string> {
  const { peerToken, acceptedPeerToken, transport, peerHost = 'localhost' } = options;
  const urls = listAddresses(options).filter((address) => address?.url);
  const usesNetwork =
    urls.some((address) => !isLoopback(address!.host)) ||
    (transport === undefined && !(isLocalNode(options) && isLoopback(peerHost)));
  // A node cannot know who else reaches the server behind its URL.
  if (peerToken === undefined && (usesNetwork || urls.length > 0 || acceptedPeerToken))
    yield `${nameOption('peerToken')} is missing, so strangers could read and write the entries of this node: give all nodes the same secret, such as the output of "openssl rand -hex 32"`;
  if (usesNetwork && peerToken !== undefined && peerToken.length < MIN_NETWORK_TOKEN_LENGTH)
    yield `${nameOption('peerToken')} has fewer than ${MIN_NETWORK_TOKEN_LENGTH} characters, so it could be guessed: use a longer one, such as the output of "openssl rand -hex 32"`;
}

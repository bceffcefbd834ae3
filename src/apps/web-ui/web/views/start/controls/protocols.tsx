import { Select } from '../../../select.tsx';
import { nameText } from '../../../simulation-titles.ts';
import { listProtocolNames, listProtocols, type Offer } from '../applicable.ts';
import { Pills } from '../field.tsx';
import { type Form, splitList } from '../form.ts';
import type { Question } from '../questions.ts';
import { formatPair, parsePair } from './protocol-pair.ts';

/** Selects the protocols of a kind. Each runs as a separate simulation. */
export function Protocols({
  form,
  offer,
  kind,
  problem,
  onChange,
}: {
  form: Form;
  offer: Offer;
  kind: Question['kind'];
  problem?: string;
  onChange: (changes: Partial<Form>) => void;
}) {
  const names = listProtocolNames(form);
  const own = listOptions(offer, kind);
  function choose(chosen: readonly string[]) {
    const fields = { ...form.fields, protocol: chosen.join() };
    const offered = listProtocols({ ...form, fields }, offer).flatMap(({ presets }) => presets);
    const presets = splitList(form.fields.preset).filter((preset) => offered.includes(preset));
    onChange({ fields: { ...fields, preset: presets.join() } });
  }
  const [next] = own.find(([name]) => !names.includes(name)) ?? own[0];
  return (
    <fieldset class="protocols step">
      <legend>Protocols</legend>
      {kind === 'exchange' ? (
        <>
          <Pills
            legend="What nodes send. Select several to compare them."
            options={own}
            chosen={names}
            onChange={choose}
          />
          {names.map((name) => (
            <Summary key={name} name={name} offer={offer} />
          ))}
        </>
      ) : (
        <>
          {names.map((name, index) => (
            <ProtocolRow
              key={index}
              name={name}
              number={index + 1}
              offer={offer}
              kind={kind}
              onChange={(changed) => choose(names.with(index, changed))}
              onRemove={names.length > 1 ? () => choose(names.toSpliced(index, 1)) : undefined}
            />
          ))}
          <button type="button" onClick={() => choose([...names, next])}>
            Add a protocol to compare
          </button>
        </>
      )}
      <p class="wrong" aria-live="polite">
        {problem}
      </p>
    </fieldset>
  );
}

/** Selects a broadcast protocol, a membership protocol, or one on top of the other. */
function ProtocolRow({
  name,
  number,
  offer,
  kind,
  onChange,
  onRemove,
}: {
  name: string;
  number: number;
  offer: Offer;
  kind: Question['kind'];
  onChange: (name: string) => void;
  onRemove?: () => void;
}) {
  const pair = parsePair(name, offer);
  const none = (isAllowed: boolean) => (isAllowed ? [['', 'none'] as const] : []);
  // Epidemics cannot be timed, so a row offers one only if a link has selected it.
  const protocols = offer.protocols.filter(
    (protocol) => protocol.name === name || !protocol.fixedSettings.includes('latency'),
  );
  const exchanges = listOptions({ ...offer, protocols }, 'exchange');
  // An exchange protocol can be compared with broadcasts, but cannot run on a membership protocol.
  const isExchange = exchanges.some(([exchange]) => exchange === name);
  const selects = [
    <Select
      key="broadcast"
      label="Broadcast"
      value={pair.broadcast}
      options={[
        ...none(pair.membership !== ''),
        ...listOptions(offer, 'broadcast'),
        ...(kind === 'broadcast' && pair.membership === '' ? exchanges : []),
      ]}
      onChange={(broadcast) => onChange(formatPair({ ...pair, broadcast }))}
    />,
    <Select
      key="membership"
      label="Membership"
      value={pair.membership}
      options={[
        ...none(pair.broadcast !== ''),
        ...(isExchange ? [] : listOptions(offer, 'membership')),
      ]}
      onChange={(membership) => onChange(formatPair({ ...pair, membership }))}
    />,
  ];
  return (
    <fieldset class="protocol-row" aria-label={`Protocol ${number}`}>
      <div class="row">
        {kind === 'membership' ? selects.toReversed() : selects}
        {onRemove && (
          <button type="button" onClick={onRemove}>
            Remove
          </button>
        )}
      </div>
      <Summary name={name} offer={offer} />
    </fieldset>
  );
}

function Summary({ name, offer }: { name: string; offer: Offer }) {
  const protocol = offer.protocols.find((offered) => offered.name === name);
  if (protocol === undefined) return null;
  return (
    <p class="quiet">
      <b>{nameText(name)}:</b> {protocol.summary}
    </p>
  );
}

/** Returns the protocols of a kind, without the pairs. */
function listOptions({ protocols }: Offer, kind: Question['kind']) {
  return protocols
    .filter((protocol) => protocol.kind === kind && !protocol.name.includes('+'))
    .map(({ name }) => [name, nameText(name)] as const);
}

import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { formatCount } from '../../../../../base/text/index.ts';
import { useClient } from '../../calls/client.ts';
import { useServer } from '../../calls/server.ts';
import { useSimulations } from '../../calls/simulations.ts';
import { useRequest } from '../../calls/use-request.ts';
import { claimNewFiles, openFiles } from '../../files.ts';
import { Name } from '../../name.tsx';
import { goTo, type PageView, parsePlace, placeLink, replaceAfterPause } from '../../place.ts';
import { FileButton } from './field.tsx';
import { type Form, formLink, parseForm, withGraph } from './form.ts';
import { FormView } from './form-view.tsx';
import { graphOptions } from './graph/graph-options.ts';
import { BEST } from './questions.ts';
import { RunFiles } from './run-files.tsx';
import { type OpenedFile, useContents } from './use-contents.ts';

import './start.css';

/** Starts simulations, from a form or from files. */
const Start: PageView = ({ params }) => {
  const client = useClient();
  const { value: server } = useServer();
  const { value: strategies, error } = useRequest(
    (signal) => client.listStrategies({}, { signal }),
    [client],
  );
  const { simulations } = useSimulations();
  const given = useContents();
  const options = useMemo(
    () =>
      graphOptions(
        server?.examples ?? [],
        (given ?? []).map(({ contents }) => contents),
        simulations,
      ),
    [server, given, simulations],
  );
  // Files that contain Simulations, or that could not be previewed, are submitted to the server unchanged. They give
  // way to a URL that describes a form.
  const hasFiles = given !== null && given.length > 0;
  const mayRunFiles =
    hasFiles &&
    given.some(({ contents }) => contents.simulations.length > 0 || contents.graphs.length === 0);
  const runsFiles = mayRunFiles && params.size === 0;
  const showsForm = given !== null && !runsFiles;
  // The seed is drawn here, so that the command and the link give the same runs.
  const [seed] = useState(() => `${Math.floor(Math.random() * 1e6)}`);
  const [form, change] = useForm(params, seed, showsForm);
  useLayoutEffect(() => {
    if (!hasFiles || !claimNewFiles()) return;
    const isReopened =
      form.graph?.kind === 'file' && options.files.some(({ name }) => name === form.graph?.name);
    if (mayRunFiles) goTo(placeLink('start'));
    else if (!isReopened) change(withGraph(options.files[0]));
  }, [given]);

  return (
    <>
      <h1>New simulation</h1>
      {hasFiles && <FilesPanel given={given} isChecked={server?.mayStart ?? false} />}
      {runsFiles && <RunFiles given={given} options={options} />}
      {mayRunFiles && showsForm && (
        <p>
          <a href={placeLink('start')}>Run these files instead</a>
        </p>
      )}
      {error !== undefined && <p class="wrong">{error}</p>}
      {showsForm && strategies !== undefined && (
        <FormView
          typed={form}
          seed={seed}
          onChange={change}
          strategies={strategies}
          given={given}
          options={options}
        />
      )}
    </>
  );
};

export default Start;

/**
 * Lists the opened files and their contents. Problems found in the browser are shown only if `isChecked` is false,
 * meaning that the server will not validate the files.
 */
function FilesPanel({ given, isChecked }: { given: readonly OpenedFile[]; isChecked: boolean }) {
  return (
    <section class="notice files" aria-labelledby="files">
      <h2 id="files">Your files</h2>
      <ul>
        {given.map(({ name, size, contents }) => (
          <li key={name}>
            <Name text={name} /> <span class="quiet">({sizeText(size)})</span>{' '}
            {contents.problem === undefined
              ? describeContents(contents.graphs, contents.simulations)
              : !isChecked && <div class="wrong">{contents.problem}</div>}
          </li>
        ))}
      </ul>
      <p class="row">
        <FileButton label="Open other files…" isMultiple onFiles={openFiles} />
        <button type="button" onClick={() => openFiles([])}>
          Remove files
        </button>
      </p>
    </section>
  );
}

function describeContents(
  graphs: readonly string[],
  simulations: readonly { name: string }[],
): string {
  const parts = [
    graphs.length === 0 ? '' : `${formatCount(graphs.length, 'graph')}: ${formatNames(graphs)}`,
    simulations.length === 0
      ? ''
      : `${formatCount(simulations.length, 'Simulation')}: ${formatNames(simulations.map(({ name }) => name))}`,
  ].filter(Boolean);
  return (
    parts.join('; ') || 'Contains no Graph or Simulation resource with apiVersion "gossip.io/v1".'
  );
}

function formatNames(names: readonly string[]): string {
  const firstNames = names.slice(0, 5).map((name) => name.slice(0, 80));
  return names.length > firstNames.length ? `${firstNames.join(', ')}, …` : firstNames.join(', ');
}

function sizeText(bytes: number): string {
  if (bytes < 1000) return formatCount(bytes, 'byte');
  return bytes < 1e6 ? `${(bytes / 1e3).toFixed(1)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}

/** Returns the form of a URL. Without parameters, it searches for the fastest strategy. */
function openForm(params: URLSearchParams): Form {
  return { ...parseForm(params), ...(params.size === 0 && { question: BEST.name }) };
}

/** Holds the state of the form. While it is shown, writes it to the URL when typing pauses, with the drawn seed. */
function useForm(
  params: URLSearchParams,
  drawnSeed: string,
  isShown: boolean,
): [Form, (changes: Partial<Form>) => void] {
  const inUrl = formLink(parseForm(params));
  const [form, setForm] = useState(() => openForm(params));
  const written = useRef(inUrl);
  useLayoutEffect(() => {
    // If the URL changed externally, through a link or the back button, reload the form from the URL.
    if (inUrl !== written.current) setForm(openForm(params));
    written.current = inUrl;
  }, [inUrl]);
  useLayoutEffect(() => {
    const seed = form.fields.seed?.trim() || drawnSeed;
    const link = formLink({ ...form, fields: { ...form.fields, seed } });
    if (!isShown || link === written.current) return;
    return replaceAfterPause('start', () => {
      // Store the link in normalized form, by parsing and formatting it again. Parsing can change a link: for example,
      // it adds the default algorithm if the link has no algorithms. Without normalization, the effect above would
      // mistake such a change for an external change, and overwrite the form.
      written.current = formLink(parseForm(parsePlace(link).params));
      return link;
    });
  }, [form, isShown]);
  return [form, (changes) => setForm((before) => ({ ...before, ...changes }))];
}

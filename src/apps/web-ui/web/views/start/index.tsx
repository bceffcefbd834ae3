import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { formatCount } from '../../../../../base/text/index.ts';
import { useClient } from '../../calls/client.ts';
import { useServer } from '../../calls/server.ts';
import { useSimulations } from '../../calls/simulations.ts';
import { useRequest } from '../../calls/use-request.ts';
import { openFiles } from '../../files.ts';
import { Name } from '../../name.tsx';
import { type PageView, parsePlace, replaceAfterPause } from '../../place.ts';
import { FileButton } from './field.tsx';
import { type Form, formLink, parseForm } from './form.ts';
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
  const [form, change] = useForm(params);
  const options = useMemo(
    () =>
      graphOptions(
        server?.examples ?? [],
        (given ?? []).map(({ contents }) => contents),
        simulations,
      ),
    [server, given, simulations],
  );
  // Show the form only if the opened files contain nothing but graphs. Files that contain Simulations, or that could
  // not be previewed, are submitted to the server unchanged.
  const isForForm =
    given?.every(
      ({ contents }) => contents.simulations.length === 0 && contents.graphs.length > 0,
    ) ?? false;
  const [fromFile] = options.files;
  useEffect(() => {
    if (isForForm && fromFile !== undefined) change({ graph: fromFile });
  }, [given]);

  return (
    <>
      <h1>New simulation</h1>
      {given !== null && given.length > 0 && (
        <FilesPanel given={given} isChecked={server?.mayStart ?? false} />
      )}
      {given !== null && given.length > 0 && !isForForm && (
        <RunFiles given={given} options={options} />
      )}
      {error !== undefined && <p class="wrong">{error}</p>}
      {(isForForm || given?.length === 0) && strategies !== undefined && (
        <FormView
          typed={form}
          onChange={change}
          strategies={strategies}
          given={given ?? []}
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

/** Holds the state of the form, and writes it to the URL when typing pauses. */
function useForm(params: URLSearchParams): [Form, (changes: Partial<Form>) => void] {
  const inUrl = formLink(parseForm(params));
  const [form, setForm] = useState(() => openForm(params));
  const written = useRef(inUrl);
  useEffect(() => {
    // If the URL changed externally, through a link or the back button, reload the form from the URL.
    if (inUrl !== written.current) setForm(openForm(params));
    written.current = inUrl;
  }, [inUrl]);
  useEffect(() => {
    const link = formLink(form);
    if (link === written.current) return;
    return replaceAfterPause('start', () => {
      // Store the link in normalized form, by parsing and formatting it again. Parsing can change a link: for example,
      // it adds the default algorithm if the link has no algorithms. Without normalization, the effect above would
      // mistake such a change for an external change, and overwrite the form.
      written.current = formLink(parseForm(parsePlace(link).params));
      return link;
    });
  }, [form]);
  return [form, (changes) => setForm((before) => ({ ...before, ...changes }))];
}

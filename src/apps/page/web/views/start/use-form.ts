import { useEffect, useRef, useState } from 'preact/hooks';
import { goTo } from '../../place.ts';
import { type Form, formLink, parseForm } from './form.ts';
import { FIRST_ALGORITHMS } from './intents.ts';

/** Delay before the URL changes, in milliseconds. Browsers allow about 100 changes in 30 seconds. */
const PAUSE = 500;

/** The contents of the form. The URL stores them once typing pauses. */
export function useForm(params: URLSearchParams): [Form, (changes: Partial<Form>) => void] {
  const inUrl = formLink(parseForm(params));
  const [form, setForm] = useState(() => ({
    ...parseForm(params),
    // Without a link to follow, the form compares strategies.
    ...(params.size === 0 && { algorithms: FIRST_ALGORITHMS }),
  }));
  const written = useRef(inUrl);
  useEffect(() => {
    // The URL was changed by a link or by the back button.
    if (inUrl !== written.current) setForm(parseForm(params));
    written.current = inUrl;
  }, [inUrl]);
  useEffect(() => {
    const link = formLink(form);
    if (link === written.current) return;
    const timer = setTimeout(() => {
      written.current = link;
      goTo(link, { replace: true });
    }, PAUSE);
    return () => clearTimeout(timer);
  }, [form]);
  return [form, (changes) => setForm((before) => ({ ...before, ...changes }))];
}

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { copyText } from '../../../copy.ts';

const LOCAL_HOSTS = /^(|localhost|127\..*|\[::1\])$/;

/** Ways to show a moment to others: its link, and the downloads in `children`. */
export function Share({ link, children }: { link: string; children: ComponentChildren }) {
  const [copied, setCopied] = useState({ url: '', said: '' });
  const url = new URL(link, location.href).href;
  return (
    <section class="sharing" aria-label="Share this moment">
      <p class="row tight">
        <b class="grow">Share</b>
        <button type="button" onClick={async () => setCopied({ url, said: await copyText(url) })}>
          Copy link
        </button>
        {children}
      </p>
      <div role="status" class="quiet">
        {copied.url === url && (
          <>
            <input readOnly aria-label="Link to this moment" value={url} /> {copied.said}{' '}
            {LOCAL_HOSTS.test(location.hostname) && (
              <>
                The link works only on this computer. For others, send a picture, or the file of{' '}
                <code>gossip page export</code>.
              </>
            )}
          </>
        )}
      </div>
    </section>
  );
}

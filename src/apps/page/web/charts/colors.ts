import { useEffect, useState } from 'preact/hooks';
import type { ChartPalette } from './svg.ts';

/** Number of colors for lines. Further lines reuse them with dashes. */
const SERIES_COLORS = 8;

/** Returns the style of the line at an index, from 0. */
export function seriesStyle(index: number): { color: string; dashed: boolean } {
  return {
    color: `var(--series-${(index % SERIES_COLORS) + 1})`,
    dashed: Math.floor(index / SERIES_COLORS) % 2 === 1,
  };
}

/** Resolves the variables of a CSS color, for canvases and files. `scheme` selects a theme; absent: the current one. */
export function resolveColor(color: string, scheme?: 'light' | 'dark'): string {
  const probe = document.createElement('span');
  if (scheme !== undefined) probe.style.colorScheme = scheme;
  probe.style.color = color;
  probe.hidden = true;
  document.body.append(probe);
  const resolved = getComputedStyle(probe).color;
  probe.remove();
  return resolved;
}

/** Resolves the palette, for canvases and files. */
export function resolvePalette(scheme?: 'light' | 'dark'): ChartPalette {
  return {
    ground: resolveColor('var(--ground)', scheme),
    text: resolveColor('var(--text)', scheme),
    quiet: resolveColor('var(--quiet)', scheme),
    line: resolveColor('var(--line)', scheme),
  };
}

/** Returns a text that identifies the current colors. The component is rendered again when they change. */
export function useTheme(): string {
  const [theme, setTheme] = useState(themeNow);
  useEffect(() => {
    const changed = () => setTheme(themeNow());
    const preference = matchMedia('(prefers-color-scheme: dark)');
    preference.addEventListener('change', changed);
    const observer = new MutationObserver(changed);
    observer.observe(document.documentElement, { attributes: true });
    return () => {
      preference.removeEventListener('change', changed);
      observer.disconnect();
    };
  }, []);
  return theme;
}

function themeNow(): string {
  return resolveColor('var(--ground)');
}

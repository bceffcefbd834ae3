import { useEffect, useState } from 'preact/hooks';
import type { ChartPalette } from './svg.ts';

/** The number of line colors. Additional lines reuse the colors and are dashed. */
const SERIES_COLORS = 8;

/** Returns the style of the line with the given zero-based index. */
export function seriesStyle(index: number): { color: string; dashed: boolean } {
  return {
    color: `var(--series-${(index % SERIES_COLORS) + 1})`,
    dashed: Math.floor(index / SERIES_COLORS) % 2 === 1,
  };
}

/**
 * Resolves the CSS variables in a color, because canvases and exported files cannot use CSS variables. `scheme` selects
 * the light or dark theme, and defaults to the current theme.
 */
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

/** Resolves the chart palette to concrete colors, for canvases and exported files. */
export function resolvePalette(scheme?: 'light' | 'dark'): ChartPalette {
  return {
    ground: resolveColor('var(--ground)', scheme),
    text: resolveColor('var(--text)', scheme),
    quiet: resolveColor('var(--quiet)', scheme),
    line: resolveColor('var(--line)', scheme),
  };
}

/** Returns a key that identifies the current color theme, and rerenders the component when the theme changes. */
export function useTheme(): string {
  const [theme, setTheme] = useState(currentThemeKey);
  useEffect(() => {
    const changed = () => setTheme(currentThemeKey());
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

function currentThemeKey(): string {
  return resolveColor('var(--ground)');
}

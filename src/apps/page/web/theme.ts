/** The color themes; `system` follows the operating system. */
export const THEMES = ['system', 'light', 'dark'] as const;

export type Theme = (typeof THEMES)[number];

const KEY = 'gossip-theme';

/** Returns the theme that was selected in this browser; `system` by default. */
export function storedTheme(): Theme {
  try {
    const stored = localStorage.getItem(KEY);
    return THEMES.find((theme) => theme === stored) ?? 'system';
  } catch {
    // If storage is disabled, the selection lasts until the page is closed.
    return 'system';
  }
}

/** Applies a theme and stores it. */
export function chooseTheme(theme: Theme): void {
  show(theme);
  try {
    if (theme === 'system') localStorage.removeItem(KEY);
    else localStorage.setItem(KEY, theme);
  } catch {
    // Storage is disabled.
  }
}

/** Applies the stored theme. Called before the first render, to avoid a flash of another theme. */
export function showStoredTheme(): void {
  show(storedTheme());
  // The theme was changed in another tab.
  addEventListener('storage', ({ key }) => {
    if (key === KEY) show(storedTheme());
  });
}

function show(theme: Theme): void {
  document.documentElement.dataset.theme = theme;
}

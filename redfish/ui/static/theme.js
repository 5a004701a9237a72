// Light and dark. The theme follows the system until the user chooses the other one.
import { el } from './dom.js';

const storageKey = 'kubevirt-redfish.theme';
const systemIsDark = matchMedia('(prefers-color-scheme: dark)');

const systemTheme = () => (systemIsDark.matches ? 'dark' : 'light');
const currentTheme = () => localStorage.getItem(storageKey) ?? systemTheme();
const otherTheme = () => (currentTheme() === 'dark' ? 'light' : 'dark');

/** Applies the theme, and returns the button that changes it. */
export function themeButton() {
  const button = el('button', { type: 'button', onclick: toggle });
  function apply() {
    document.documentElement.dataset.theme = currentTheme();
    button.textContent = otherTheme() === 'dark' ? 'Dark theme' : 'Light theme';
  }
  function toggle() {
    if (otherTheme() === systemTheme()) localStorage.removeItem(storageKey);
    else localStorage.setItem(storageKey, otherTheme());
    apply();
  }
  systemIsDark.addEventListener('change', apply);
  apply();
  return button;
}

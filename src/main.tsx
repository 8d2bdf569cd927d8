import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import './ui/shell/theme.css';
import './ui/shell/base.css';
import { cacheApp } from './offline/register.ts';
import { watchForRelease } from './store/shell/release.ts';
import { preloadEngine } from './store/session/client.ts';
import { showNotice } from './store/shell/notices.ts';
import { isProjectorMode, sectionOf, startRouting } from './store/shell/route.ts';
import { App } from './ui/shell/App.tsx';
import { sections } from './ui/shell/sections.ts';

/** Filling the offline cache downloads every file, which would compete with the first simulation. */
const OFFLINE_CACHE_DELAY_MS = 2000;

document.documentElement.classList.toggle('wall', isProjectorMode());
startRouting();

// The worker and the section's code load while the header renders. If either fails, the section reports it.
const firstSection = sectionOf(location.hash);
if (firstSection === 'playground') preloadEngine();
sections
  .find(({ id }) => id === firstSection)
  ?.load()
  .catch(() => undefined);

const root = document.querySelector('#root');
if (!root) throw new Error('index.html must contain an element with the id "root".');
createRoot(root).render(
  <StrictMode>
    <App />
  </StrictMode>,
);

setTimeout(cacheApp, OFFLINE_CACHE_DELAY_MS);
watchForRelease(() =>
  showNotice({
    id: 'release',
    text: 'A new version is available.',
    action: { label: 'Reload', run: () => location.reload() },
  }),
);

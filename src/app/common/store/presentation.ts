import { createStore } from 'zustand/vanilla';
import { isProjectorMode } from './route.ts';

/** True between Present and Exit. */
export const presentingStore = createStore<boolean>(() => false);

function setPresenting(isPresenting: boolean): void {
  // The class "wall" is the layout for a projector, which `?wall` in the URL also turns on.
  document.documentElement.classList.toggle('wall', isPresenting || isProjectorMode());
  document.documentElement.classList.toggle('presenting', isPresenting);
  presentingStore.setState(isPresenting);
}

function followFullscreen(): void {
  if (!document.fullscreenElement) setPresenting(false);
}

/** Hides the header and enlarges the type. Where full screen is refused or missing, it presents in the window. */
export function startPresenting(): void {
  setPresenting(true);
  document.addEventListener('fullscreenchange', followFullscreen);
  if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => undefined);
}

export function stopPresenting(): void {
  setPresenting(false);
  if (document.fullscreenElement) void document.exitFullscreen();
}

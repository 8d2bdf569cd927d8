/** Restores the keyboard focus when its element is removed, as the browser would otherwise reset it to the page's top. */
import { bringIntoView } from './hostPage.ts';
import { presentingStore } from './store/presentation.ts';
import { routeStore } from './store/route.ts';

/** Panels and notices that hold the focus when the user closes them. */
const CLOSABLE = '.inspector, .shell-notice, .traces-status, [aria-label^=Dismiss]';

const CONTROLS = 'a[href], button, input, select, textarea, summary, [tabindex="0"]';

const findHeading = (): HTMLElement | null => document.querySelector('main h1:not([inert] *)');

function focusElement(element: HTMLElement | null): void {
  if (element && !element.hasAttribute('tabindex')) element.tabIndex = -1;
  element?.focus({ preventScroll: true });
}

/** Focuses the main picture, or the heading of a page without one. */
export function focusMainView(): void {
  const view = document.querySelector<HTMLElement>('main [role=tabpanel]');
  focusElement(
    view ?? document.querySelector('main figure') ?? findHeading() ?? document.querySelector('main'),
  );
  bringIntoView(document.activeElement);
}

/** The first control after an empty place, or else the last before it, in the smallest box around it that has any. */
function findNearestControl(place: Range): HTMLElement | undefined {
  for (let box: Node | null = place.startContainer; box instanceof Element; box = box.parentElement) {
    const controls = [...box.querySelectorAll<HTMLElement>(CONTROLS)].filter(
      (one) => one.checkVisibility({ visibilityProperty: true }) && !one.matches(':disabled, [inert] *'),
    );
    if (controls.length > 0) return controls.find((one) => place.comparePoint(one, 0) > 0) ?? controls.at(-1);
  }
  return undefined;
}

/** Waits a moment, since a component may know a better place and move the focus there in an effect. */
function focusNearestControl(place: Range): void {
  setTimeout(() => {
    if (document.activeElement === document.body) findNearestControl(place)?.focus({ preventScroll: true });
  });
}

/** The focused element, with what identifies the page that it is on. */
function readFocus() {
  const element = document.activeElement;
  const heading = findHeading();
  const isClosable = Boolean(element?.closest(CLOSABLE));
  // When the element is removed, the browser collapses this range to where it stood.
  const place = new Range();
  if (element) place.selectNode(element);
  return {
    element,
    place,
    isClosable,
    heading,
    title: heading?.textContent,
    visit: routeStore.getState().visit,
    isPresenting: presentingStore.getState(),
  };
}

/**
 * Focuses the heading of a page that has just opened, the main view after a panel or notice has closed, and the nearest
 * control after any other has gone. It never takes the focus from a control. Returns a function that stops it.
 */
export function manageFocus(root: Element): () => void {
  let last = readFocus();
  const remember = (): void => {
    last = readFocus();
  };
  // After a click, Space is expected to play or pause, and must not press a control that the user never chose.
  let isPointing = false;
  const noteInput = ({ type }: Event): void => {
    isPointing = type === 'pointerdown';
  };
  const observer = new MutationObserver(() => {
    const { activeElement, body } = document;
    const isLost = activeElement === body && last.element?.isConnected === false;
    const isOutsideContent = activeElement === body || Boolean(activeElement?.closest('.shell-header'));
    const hasNavigated = isOutsideContent && last.visit !== routeStore.getState().visit;
    if (!isLost && !hasNavigated) return;
    // An embedded page must not take the focus from its host.
    if (!document.hasFocus()) return;
    const heading = findHeading();
    if (!heading) return;
    // The control nearest to Present would take the arrow keys or Space, which a presenter needs.
    const hasBegunPresenting = presentingStore.getState() && !last.isPresenting;
    const isNewPage = hasBegunPresenting || heading !== last.heading || heading.textContent !== last.title;
    const hasClosedPanel = isLost && last.isClosable;
    // After a navigation, the old page stays until the new one has loaded. A later mutation will bring that.
    if (hasNavigated && !isNewPage && !hasClosedPanel) return;
    if (isNewPage) focusElement(heading);
    else if (hasClosedPanel) focusMainView();
    else if (!isPointing) focusNearestControl(last.place);
    remember();
  });
  observer.observe(root, { childList: true, subtree: true });
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  document.addEventListener('focusin', remember, options);
  for (const type of ['pointerdown', 'keydown']) document.addEventListener(type, noteInput, options);
  return () => {
    observer.disconnect();
    listening.abort();
  };
}

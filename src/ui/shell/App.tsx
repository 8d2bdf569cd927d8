import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isEmbedded } from '../../store/share/embed.ts';
import { presentingStore } from '../../store/share/presentation.ts';
import { isProjectorMode, routeStore, sectionOf } from '../../store/shell/route.ts';
import { DropTarget } from './DropTarget.tsx';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { focusMainView, manageFocus } from './focus.ts';
import { Header } from './Header.tsx';
import { HeaderSlotContext } from './HeaderActions.tsx';
import { Lazy } from './Lazy.tsx';
import { LiveRegion } from './LiveRegion.tsx';
import { Notices } from './Notices.tsx';
import { sections } from './sections.ts';
import { ShellDialogs } from './ShellDialogs.tsx';
import './shell.css';

const loadEmbed = async () => (await import('../share/EmbedPage.tsx')).EmbedPage;
const loadPresenterBar = async () => (await import('../share/PresenterTools.tsx')).PresenterBar;

/** The header, the section that the URL names, and notices. */
export function App(): ReactNode {
  const route = useStore(routeStore);
  const section = sections.find(({ id }) => id === sectionOf(route.hash)) ?? sections[0];
  const [headerSlot, setHeaderSlot] = useState<HTMLElement | null>(null);
  const isPresenting = useStore(presentingStore);
  const hasHeader = !isPresenting && !isProjectorMode() && !isEmbedded();
  const showsEmbed = isEmbedded() && (section.id === 'playground' || section.id === 'questions');
  useEffect(() => manageFocus(document.body), []);
  return (
    <HeaderSlotContext value={headerSlot}>
      <div className="shell">
        {hasHeader && (
          <button type="button" className="button shell-skip" onClick={focusMainView}>
            Skip to main view
          </button>
        )}
        {hasHeader && <Header current={section.id} slotRef={setHeaderSlot} />}
        {isPresenting && section.id !== 'lessons' && (
          <ErrorBoundary name="The presenter bar">
            <Lazy load={loadPresenterBar} props={{}} />
          </ErrorBoundary>
        )}
        <main className="shell-section" key={section.id}>
          <ErrorBoundary name={section.label} resetKey={route.visit}>
            <Lazy load={showsEmbed ? loadEmbed : section.load} props={route} />
          </ErrorBoundary>
        </main>
        {!isEmbedded() && <DropTarget showsHint={section.id !== 'traces'} />}
        <Notices />
        <LiveRegion />
        <ShellDialogs />
      </div>
    </HeaderSlotContext>
  );
}

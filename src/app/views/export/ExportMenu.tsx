import { CircleStop, Download } from 'lucide-react';
import { memo, type ReactNode, use, useEffect, useState } from 'react';
import type { VideoRecording } from './draw/video.ts';
import { Lazy } from '../../common/Lazy.tsx';
import { Menu } from '../../common/Menu.tsx';
import { MenuGroup } from '../../common/MenuItems.tsx';
import { ViewMenuItems } from '../../common/ViewMenuItems.tsx';
import type { ExportMenuProps } from './ExportItems.tsx';
import { FigureGroupContext } from './figureGroup.ts';
import { SlideItems } from './SlideItems.tsx';

const loadItems = async () => (await import('./ExportItems.tsx')).ExportItems;
const loadGroupItems = async () => (await import('./GroupExportItems.tsx')).GroupExportItems;

/** Among compared pictures, the formats of all of them together. */
export function GroupExport(): ReactNode {
  const group = use(FigureGroupContext);
  if (!group || group.runs.length < 2) return null;
  return (
    <MenuGroup label="All runs in one figure">
      <Lazy load={loadGroupItems} props={group} />
    </MenuGroup>
  );
}

/**
 * A figure's export button and its entry in the View menu. While a video records, it is the button that stops it.
 */
export const ExportMenu = memo(function ExportMenu({
  runName,
  ...props
}: ExportMenuProps & { runName?: string }): ReactNode {
  const [recording, setRecording] = useState<VideoRecording | null>(null);
  // Leaving the view ends the recording and saves it.
  useEffect(() => () => recording?.stop(), [recording]);
  if (recording) {
    return (
      <button type="button" className="viz-button recording" onClick={recording.stop}>
        <CircleStop size="1.15em" aria-hidden="true" /> Stop recording
      </button>
    );
  }
  const items = <Lazy load={loadItems} props={{ ...props, onRecording: setRecording }} />;
  return (
    <>
      <Menu
        className="viz-button on-hover"
        name={`Export ${props.name}`}
        label={<Download size="1.15em" aria-hidden="true" />}
      >
        <SlideItems />
        {items}
        <GroupExport />
      </Menu>
      <ViewMenuItems slot="exports">
        <MenuGroup label={runName ? `${props.name}: ${runName}` : props.name}>{items}</MenuGroup>
      </ViewMenuItems>
    </>
  );
});

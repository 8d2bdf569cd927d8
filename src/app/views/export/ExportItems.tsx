import { type ReactNode, type RefObject, use, useState } from 'react';
import type { DataTable, ExportableFigure } from './draw/figure.ts';
import { figureToPng, figureToSvg } from './draw/images.ts';
import { recordVideo, supportedVideoType, type VideoRecording } from './draw/video.ts';
import { save } from './save.ts';
import { SettingColumnsContext, withSettingColumns } from './settingColumns.ts';

export interface ExportMenuProps {
  name: string;
  /** A ref, so that a video follows the view and the menu need not render on every frame. */
  figure: RefObject<() => ExportableFigure>;
  animated?: boolean;
}

/** Missing values become empty cells. */
async function tableToCsv({ headers, rows }: DataTable): Promise<Blob> {
  const cells = rows.map((row) => row.map((cell) => (Number.isNaN(cell) ? '' : cell)));
  const { encodeCsv } = await import('../../../input/csv.ts');
  return new Blob([encodeCsv([headers, ...cells])], { type: 'text/csv' });
}

export function ExportItems(
  props: ExportMenuProps & { onRecording?(recording: VideoRecording | null): void },
): ReactNode {
  const { name, figure, onRecording } = props;
  const [tables] = useState(() => Object.keys(figure.current().tables));
  const listColumns = use(SettingColumnsContext);
  const readTable = async (table: string): Promise<DataTable> =>
    withSettingColumns(await figure.current().tables[table](), listColumns);
  const videoType = props.animated ? supportedVideoType() : undefined;
  const record = (type: string): Promise<void> =>
    save(name, type.startsWith('video/mp4') ? 'mp4' : 'webm', () => {
      const recording = recordVideo(() => figure.current(), type);
      onRecording?.(recording);
      return recording.video.finally(() => onRecording?.(null));
    });
  return (
    <>
      <button
        type="button"
        className="menu-item"
        onClick={() => save(name, 'svg', () => figureToSvg(figure.current()))}
      >
        SVG image
      </button>
      <button
        type="button"
        className="menu-item"
        onClick={() => save(name, 'png', () => figureToPng(figure.current()))}
      >
        PNG image (2×)
      </button>
      {tables.map((table) => (
        <button
          key={table}
          type="button"
          className="menu-item"
          onClick={() => save(`${name} ${table}`, 'csv', async () => tableToCsv(await readTable(table)))}
        >
          {table} as CSV
        </button>
      ))}
      {videoType && (
        <button type="button" className="menu-item" onClick={() => record(videoType)}>
          Record video
        </button>
      )}
    </>
  );
}

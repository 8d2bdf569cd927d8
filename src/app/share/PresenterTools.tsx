import { type LucideIcon, Minimize, QrCode as QrIcon, RotateCcw } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { type Capture, captureStore } from '../common/capture.ts';
import { askFirstStore, toggleAskFirst } from '../common/store/askFirst.ts';
import { listenToClicker } from '../common/store/clicker.ts';
import { readKey } from '../common/store/keys.ts';
import { siteUrl } from '../common/siteUrl.ts';
import { stopPresenting } from '../common/store/presentation.ts';
import { useShortcuts } from '../common/controls/useShortcuts.ts';
import { Dialog } from '../common/Dialog.tsx';
import { Checkbox } from './Checkbox.tsx';
import { LinkWarnings, QrCode } from './QrCode.tsx';
import { describeData, needsLocalData, stageLink, withHiddenAnswer } from './store/links.ts';
import { useSharedCapture } from './useSharedCapture.ts';

/** Longer links are not worth typing, so they are not shown under the code. */
const MAX_TYPED_LENGTH = 100;

export interface QrTarget {
  url: string;
  note?: string;
}

interface ActionButtonProps {
  icon: LucideIcon;
  label: string;
  onClick(): void;
}

/** A button among the presenter's tools. */
function ActionButton({ icon: Icon, label, onClick }: ActionButtonProps): ReactNode {
  return (
    <button type="button" className="text-button" onClick={onClick}>
      <Icon />
      {label}
    </button>
  );
}

function TargetCode({
  target: { url, note },
  children,
}: {
  target: QrTarget;
  children?: ReactNode;
}): ReactNode {
  return (
    <>
      <QrCode url={url} />
      {url.length <= MAX_TYPED_LENGTH && <p className="share-url">{url}</p>}
      {children}
      {note && <p className="share-warning">{note}</p>}
      <LinkWarnings url={url} />
    </>
  );
}

/** The code of the link that Share makes. The room gets the presenter's data only once the presenter has agreed. */
function CapturedCode({ capture }: { capture: Capture }): ReactNode {
  const data = describeData(capture);
  const [isAgreed, setAgreed] = useState(!data);
  const [isHidden, setHidden] = useState(capture.isAnswerHidden === true);
  const stage = useSharedCapture(capture)?.stage;
  const playground = stage?.playground && withHiddenAnswer(stage.playground, isHidden);
  const link = stage && stageLink({ ...stage, playground });
  return (
    <>
      {data && (
        <>
          <p className="share-warning">The code holds {data}.</p>
          <Checkbox label="Show the code with this data" checked={isAgreed} onChange={setAgreed} />
        </>
      )}
      {link && isAgreed && (
        <TargetCode target={{ url: `${siteUrl()}#${link}` }}>
          {capture.isAnswerHidden && !capture.stage.playground?.view.hidesAnswer && (
            <Checkbox label="Hide the answer" checked={isHidden} onChange={setHidden} />
          )}
        </TargetCode>
      )}
    </>
  );
}

/** The code of the page's address, unless that leaves out the page's data, or would show a hidden answer. */
function PageCode(): ReactNode {
  const [capture] = useState(() => captureStore.getState().capture?.());
  const url = siteUrl() + location.hash;
  if (capture && (capture.isAnswerHidden || describeData(capture) || needsLocalData(url)))
    return <CapturedCode capture={capture} />;
  return <TargetCode target={{ url }} />;
}

interface PresenterToolsProps {
  qrTarget?: () => QrTarget;
  /** Choices of what the QR code opens. */
  qrOptions?: ReactNode;
}

/** The buttons and keys of a presentation: Q for the QR code, B to blank the screen, Escape to leave. */
export function PresenterTools({ qrTarget, qrOptions }: PresenterToolsProps): ReactNode {
  const [showsQrCode, setShowsQrCode] = useState(false);
  const [isBlank, setBlank] = useState(false);
  const showQrCode = (): void => setShowsQrCode(true);
  useShortcuts({
    q: showQrCode,
    b: () => setBlank(!isBlank),
    escape: stopPresenting,
    // A clicker's start button sends F5, which would otherwise reload the page.
    f5: () => setBlank(false),
  });
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys come from its buttons
    <div className="share-presenter" onKeyDown={(event) => readKey(event) === 'q' && setShowsQrCode(false)}>
      <ActionButton icon={QrIcon} label="QR code" onClick={showQrCode} />
      <ActionButton icon={Minimize} label="Exit" onClick={stopPresenting} />
      {isBlank && (
        <button
          type="button"
          className="share-blank"
          aria-label="Show the screen"
          onClick={() => setBlank(false)}
        />
      )}
      {showsQrCode && (
        <Dialog title="Open this on your device" onClose={() => setShowsQrCode(false)}>
          <div className="share-form">
            {qrTarget ? <TargetCode target={qrTarget()}>{qrOptions}</TargetCode> : <PageCode />}
          </div>
        </Dialog>
      )}
    </div>
  );
}

/** The switch, and Ask again, which Page Up also presses. */
function AskFirstTools(): ReactNode {
  const { isOn, askAgain } = useStore(askFirstStore);
  useEffect(() => askAgain && listenToClicker((direction) => direction === 'prev' && askAgain()), [askAgain]);
  return (
    <div className="share-asking">
      {askAgain && <ActionButton icon={RotateCcw} label="Ask again" onClick={askAgain} />}
      <label className="text-button">
        <input type="checkbox" role="switch" checked={isOn} aria-checked={isOn} onChange={toggleAskFirst} />
        Ask first
      </label>
    </div>
  );
}

/** Takes the header's place while a page other than a lesson is presented. */
export function PresenterBar(): ReactNode {
  const hasRun = useStore(captureStore, ({ capture }) => capture !== null);
  return (
    <header className="share-bar">
      <strong>Murmuration</strong>
      {hasRun && <AskFirstTools />}
      <PresenterTools />
    </header>
  );
}

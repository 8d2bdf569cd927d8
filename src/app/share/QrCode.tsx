import type { ReactNode } from 'react';
import { linkWarnings, MAX_QR_LENGTH } from './store/links.ts';
import { formatNumber } from '../common/format.ts';
import { Lazy } from '../common/Lazy.tsx';
import './share.css';

const loadCode = async () => (await import('qrcode.react')).QRCodeSVG;

export function LinkWarnings({ url }: { url: string }): ReactNode {
  return linkWarnings(url).map((warning) => (
    <p key={warning} className="share-warning">
      {warning}
    </p>
  ));
}

/** Black on white in both themes, which is what scanners expect. */
export function QrCode({ url }: { url: string }): ReactNode {
  if (url.length > MAX_QR_LENGTH)
    return (
      <p className="share-warning">
        This link is too long for a QR code: it has {formatNumber(url.length)} characters, and the limit is{' '}
        {formatNumber(MAX_QR_LENGTH)}. Send the link or a file instead.
      </p>
    );
  return (
    <Lazy load={loadCode} props={{ className: 'share-qr', value: url, marginSize: 4, title: 'QR code' }} />
  );
}

/**
 * Renders a link as a QR code. It is dark on light in both themes because scanners expect that, and
 * full-screen so it can be scanned from the back of a room.
 */

import { useMemo, useRef, type JSX } from 'react';
import { encode } from 'uqr';
import { Modal } from '#web/shared/components/Modal.tsx';
import '#web/shared/components/qr.css';

/** Empty modules around the code. The standard requires four. */
const QUIET_ZONE = 4;

interface QrCodeProps {
  readonly text: string;
  readonly label: string;
  readonly onClose: () => void;
}

/** Renders only the QR code SVG. */
export function QrCodeSvg({ text, label }: Omit<QrCodeProps, 'onClose'>): JSX.Element {
  const { size, path } = useMemo(() => {
    const code = encode(text, { ecc: 'L', border: QUIET_ZONE });
    const squares = code.data.flatMap((row, y) =>
      row.flatMap((dark, x) => (dark ? [`M${x} ${y}h1v1h-1z`] : [])),
    );
    return { size: code.size, path: squares.join('') };
  }, [text]);
  return (
    <svg
      className="qr-code"
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label={label}
      shapeRendering="crispEdges"
    >
      <rect className="qr-light" width={size} height={size} />
      <path className="qr-dark" d={path} />
    </svg>
  );
}

/** Shows the QR code full-screen until a click or Escape dismisses it. */
export function QrCode({ text, label, onClose }: QrCodeProps): JSX.Element {
  const ref = useRef<HTMLDialogElement>(null);
  return (
    <Modal
      ref={ref}
      className="qr-screen"
      label={label}
      onClose={onClose}
      onClick={() => ref.current?.close()}
    >
      <QrCodeSvg text={text} label={label} />
    </Modal>
  );
}

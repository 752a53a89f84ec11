import { useRef, type ComponentProps, type JSX } from 'react';
import { Button } from '#web/shared/components/Button.tsx';
import { FileInput } from '#web/shared/components/FileInput.tsx';

/** A button that shows the file picker. */
export function FileButton(props: Omit<ComponentProps<typeof FileInput>, 'input'>): JSX.Element {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => input.current?.click()}>{props.label}</Button>
      <FileInput input={input} {...props} />
    </>
  );
}

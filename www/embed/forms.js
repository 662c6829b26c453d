// A sandboxed frame without `allow-forms` gets no event `submit`, although our forms never leave the
// page. So the event is sent from here. Enter in a field counts as a click on the form's button.

/** @param {Document} document */
export function submitFormsByScript(document) {
  document.addEventListener('click', (event) => {
    const submitter = event.target instanceof Element ? event.target.closest('button') : null;
    if (submitter?.type !== 'submit' || !submitter.form || event.defaultPrevented) return;
    event.preventDefault();
    if (!submitter.form.noValidate && !submitter.form.reportValidity()) return;
    const options = { submitter, bubbles: true, cancelable: true };
    submitter.form.dispatchEvent(new SubmitEvent('submit', options));
  });
}

// The smallest possible Ink app, used as the baseline for the time to first frame.
import { render, Text } from 'ink';

render(<Text>hello world</Text>);
setInterval(() => {}, 1000);

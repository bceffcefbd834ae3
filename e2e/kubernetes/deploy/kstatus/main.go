// Command kstatus reads objects as consecutive JSON documents from stdin. For each, it prints a line with the status and
// the message of kstatus, which Flux uses for the state of resources.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
)

func main() {
	for decoder := json.NewDecoder(os.Stdin); ; {
		// A type that implements json.Unmarshaler, and reads integers as such.
		var object unstructured.Unstructured
		err := decoder.Decode(&object)
		if errors.Is(err, io.EOF) {
			return
		}
		var result *status.Result
		if err == nil {
			result, err = status.Compute(&object)
		}
		if err != nil {
			fmt.Fprintln(os.Stderr, "kstatus:", err)
			os.Exit(1)
		}
		fmt.Printf("%s\t%s\n", result.Status, result.Message)
	}
}
